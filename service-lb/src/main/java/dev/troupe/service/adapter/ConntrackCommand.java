package dev.troupe.service.adapter;

import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.host.process.Subprocess;
import dev.troupe.service.plan.UdpConntrackEntry;
import dev.troupe.service.port.ConntrackTable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Deletes conntrack entries with conntrack-tools' {@code conntrack}. */
public final class ConntrackCommand implements ConntrackTable {
    private static final String NOTHING_DELETED = "0 flow entries";
    private static final Pattern FLOW =
            Pattern.compile(" dst=(\\S+) sport=\\d+ dport=(\\d+) .*src=(\\S+) dst=\\S+ sport=(\\d+)");

    private final IpFamily family;
    private final List<String> command;

    /** The connections of one family in this process's network namespace. */
    public ConntrackCommand(IpFamily family) {
        this(family, List.of("conntrack"));
    }

    /** @param command takes conntrack's arguments */
    ConntrackCommand(IpFamily family, List<String> command) {
        this.family = family;
        this.command = List.copyOf(command);
    }

    @Override
    public void forget(UdpConntrackEntry flow) throws IOException {
        List<String> line = forUdp("-D", "--orig-port-dst", Integer.toString(flow.port()));
        if (!flow.address().isEmpty()) {
            line.addAll(List.of("--orig-dst", flow.address()));
        }
        if (!flow.backend().isEmpty()) {
            line.addAll(
                    List.of("--reply-src", flow.backend(), "--reply-port-src", Integer.toString(flow.backendPort())));
        }
        try {
            Subprocess.output(line, "");
        } catch (IOException e) {
            if (!Failures.text(e).contains(NOTHING_DELETED)) {
                throw e;
            }
        }
    }

    @Override
    public Set<UdpConntrackEntry> translated() throws IOException {
        return FLOW.matcher(Subprocess.output(forUdp("-L", "--dst-nat"), ""))
                .results()
                .map(flow -> new UdpConntrackEntry(
                        IpAddress.parse(flow.group(1)).toString(),
                        Integer.parseInt(flow.group(2)),
                        IpAddress.parse(flow.group(3)).toString(),
                        Integer.parseInt(flow.group(4))))
                .collect(Collectors.toSet());
    }

    private List<String> forUdp(String action, String... filter) {
        List<String> line = new ArrayList<>(command);
        line.addAll(List.of(action, "-f", family.apiName().toLowerCase(Locale.ROOT), "-p", "udp"));
        line.addAll(List.of(filter));
        return line;
    }
}
