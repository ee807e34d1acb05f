package dev.troupe.cli.command;

import dev.troupe.apicommands.CommandRunner;
import dev.troupe.dns.ClusterDns;
import dev.troupe.dns.DnsServer;
import dev.troupe.dns.DnsSettings;
import dev.troupe.dns.HostResolverRelay;
import dev.troupe.dns.StandInProcess;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.process.ProcessExit;
import dev.troupe.service.adapter.TakenPorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/**
 * {@code troupe dns-stand-in}: answers DNS queries from the records that a node has saved, until a node has the port
 * again. The version before an upgrade writes the command line, so its parameters must stay as they are.
 */
@Command(name = StandInProcess.COMMAND, hidden = true, description = "Answers DNS queries while a node's JVM is away.")
public final class StandInCommand implements Callable<Integer>, CommandRunner.WritesLog {
    private static final Logger LOG = LoggerFactory.getLogger(StandInCommand.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

    @Parameters(index = "0", paramLabel = "DIR", description = "The node's directory below /run.")
    private Path run = Path.of(".");

    @Parameters(index = "1", paramLabel = "PID", description = "The node's JVM.")
    private long node;

    @Parameters(index = "2", paramLabel = "DOMAIN", description = "The cluster's domain.")
    private String domain = "";

    @Parameters(index = "3", paramLabel = "ADDRESS", description = "The address of the cluster's DNS.")
    private String address = "";

    @Parameters(index = "4", paramLabel = "FILE", description = "Lists the servers for other names.")
    private Path resolvConf = Path.of("/etc/resolv.conf");

    @Parameters(index = "5", paramLabel = "LOOPBACK", description = "Whether these may have loopback addresses.")
    private boolean loopback;

    @Parameters(index = "6", arity = "0..1", paramLabel = "NAMESPACE", description = "The host's network, for these.")
    private Optional<Path> hostNetwork = Optional.empty();

    @Override
    public Integer call() throws IOException, InterruptedException {
        StandInProcess files = new StandInProcess(run);
        DnsSettings settings = new DnsSettings(domain, address, resolvConf, loopback, hostNetwork);
        hostNetwork.ifPresent(namespace -> HostResolverRelay.start(namespace, resolvConf));
        Optional<ProcessHandle> before = ProcessHandle.of(node);
        ClusterDns dns = new ClusterDns(settings.site());
        dns.load(files.names());
        try (DnsServer _ = settings.serve(dns, new TakenPorts())) {
            DurableFiles.write(files.serving(), DurableFiles.Access.PRIVATE, "");
            LOG.info("answering DNS queries until the node runs again");
            // The next node ends this process, unless it has a version that knows no stand-in.
            while (Files.exists(files.names())
                    && (before.filter(jvm -> !ProcessExit.hasEnded(jvm)).isPresent() || settings.servers() <= 1)) {
                Thread.sleep(POLL_INTERVAL);
            }
        }
        return 0;
    }
}
