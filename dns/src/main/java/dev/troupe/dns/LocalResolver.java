package dev.troupe.dns;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import org.xbill.DNS.AAAARecord;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;

/** A server at a loopback address. Its answers that are true for the machine only would mislead pods, and become NXDOMAIN. */
final class LocalResolver extends SimpleResolver {
    /** The address of systemd-resolved in resolv.conf. */
    static final String RESOLVED = "127.0.0.53";

    private static final Set<String> ALL_OF_RESOLVED = Set.of(RESOLVED, "127.0.0.54");

    /** Debian, Ubuntu and cloud-init give it to the machine's name in /etc/hosts, which dnsmasq serves too. */
    private static final InetAddress OF_HOSTNAME = InetAddress.ofLiteral("127.0.1.1");

    private final boolean resolved;

    LocalResolver(InetSocketAddress address) {
        super(address);
        resolved = ALL_OF_RESOLVED.contains(address.getAddress().getHostAddress());
    }

    @Override
    public CompletionStage<Message> sendAsync(Message query, Executor executor) {
        return super.sendAsync(query, executor)
                .thenApply(said -> isForTheMachine(said) ? DnsAnswers.plain(query, Rcode.NXDOMAIN) : said);
    }

    /**
     * What systemd-resolved makes up or has from /etc/hosts has no time to live, and newer versions claim authority
     * for it. The flag alone proves nothing: at 127.0.0.54 it may be the upstream server's.
     */
    private boolean isForTheMachine(Message said) {
        boolean claimed = resolved && said.getHeader().getFlag(Flags.AA);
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
