package dev.troupe.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Resolver;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

/**
 * An upstream DNS server at a loopback address, such as systemd-resolved. Answers that are valid only for the machine
 * itself would mislead pods, so they become NXDOMAIN, or the query goes to that server's own upstream.
 */
final class LocalResolver extends SimpleResolver {
    /** The address of systemd-resolved in resolv.conf. */
    static final String RESOLVED = "127.0.0.53";

    /** Its second address, at which it passes queries on almost unchanged. */
    static final String RESOLVED_PROXY = "127.0.0.54";

    private static final Set<String> ALL_OF_RESOLVED = Set.of(RESOLVED, RESOLVED_PROXY);

    /**
     * The address that Debian, Ubuntu and cloud-init give the machine's name in /etc/hosts, which dnsmasq serves too.
     */
    private static final InetAddress OF_HOSTNAME = InetAddress.ofLiteral("127.0.1.1");

    private final boolean resolved;
    private final Optional<Resolver> upstream;

    LocalResolver(InetSocketAddress address) {
        this(address, Optional.empty());
    }

    /** @param upstream is asked instead of answering NXDOMAIN, because the public DNS may have the name too */
    LocalResolver(InetSocketAddress address, Optional<Resolver> upstream) {
        super(address);
        this.upstream = upstream;
        resolved = ALL_OF_RESOLVED.contains(address.getAddress().getHostAddress());
    }

    @Override
    public CompletionStage<Message> sendAsync(Message query, Executor executor) {
        Message asked = query.clone();
        if (resolved) {
            asked.getHeader().setFlag(Flags.AD); // the response has this flag only if the query has it
        }
        return super.sendAsync(asked, executor)
                .thenCompose(said ->
                        isForTheMachine(said) ? forPods(query, executor) : CompletableFuture.completedFuture(said));
    }

    private CompletionStage<Message> forPods(Message query, Executor executor) {
        return upstream.isPresent()
                ? upstream.get().sendAsync(query, executor)
                : CompletableFuture.completedFuture(DnsAnswers.plain(query, Rcode.NXDOMAIN));
    }

    /**
     * What systemd-resolved makes up or has from /etc/hosts has no time to live, and newer versions mark it as
     * authoritative and authentic. At 127.0.0.54, the first flag may be the upstream server's: dnsmasq sets it for its own
     * names, which have no time to live either.
     */
    private boolean isForTheMachine(Message said) {
        boolean claimed = resolved
                && said.getHeader().getFlag(Flags.AA)
                && said.getHeader().getFlag(Flags.AD);
        return said.getSection(Section.ANSWER).stream()
                .anyMatch(record -> (claimed && record.getTTL() == 0) || leadsToTheMachine(record));
    }

    private boolean leadsToTheMachine(Record record) {
        return switch (record) {
            case ARecord v4 ->
                resolved ? v4.getAddress().isLoopbackAddress() : v4.getAddress().equals(OF_HOSTNAME);
            case AAAARecord v6 -> resolved && v6.getAddress().isLoopbackAddress();
            default -> false;
        };
    }
}
