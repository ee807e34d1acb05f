package dev.troupe.apicommands.access;

import dev.troupe.api.Json;
import dev.troupe.pki.client.Credentials;
import dev.troupe.pki.client.FirstAnswer;
import dev.troupe.pki.client.RestClient;
import dev.troupe.protocol.history.JournalMembers;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The members of a replicated journal, for {@code troupe status}. */
public final class JournalStatus {
    private JournalStatus() {}

    /** As {@link #of(RestClient, List)}, with a client for this question alone. */
    public static Optional<JournalMembers> of(Credentials credentials, List<URI> servers) {
        try (RestClient api = FirstAnswer.client(credentials)) {
            return of(api, servers);
        }
    }

    /** Asks one server after the other until one answers. Empty if none does, or if the journal is not replicated. */
    public static Optional<JournalMembers> of(RestClient api, List<URI> servers) {
        return FirstAnswer.get(api, servers, "/troupe/members")
                .filter(body -> !body.isEmpty())
                .map(body -> Json.as(body, JournalMembers.class));
    }

    /** A summary, and a line for each member. */
    public static List<String> lines(JournalMembers journal) {
        List<String> lines = new ArrayList<>(List.of("journal   " + summary(journal)));
        for (JournalMembers.Member member : journal.members()) {
            Long lag = member.lag();
            String behind = lag == null || (lag == 0 && !member.answers())
                    ? ""
                    : lag == 0 ? ", up to date" : ", " + lag + " revisions behind";
            lines.add("  %-9s %s%s%s"
                    .formatted(member.name(), member.role(), member.answers() ? "" : ", does not answer", behind));
        }
        return lines;
    }

    private static String summary(JournalMembers journal) {
        int tolerated = journal.failuresTolerated();
        if (tolerated < 0) {
            return "no majority: writes fail until more control nodes are back. If they are gone for good: troupe recover";
        }
        String leader = journal.leader().map(name -> "led by " + name).orElse("electing a leader");
        return tolerated == 0
                ? leader + "; warning: one more failure would stop the cluster"
                : leader + "; survives the loss of " + tolerated
                        + (tolerated == 1 ? " control node" : " control nodes");
    }
}
