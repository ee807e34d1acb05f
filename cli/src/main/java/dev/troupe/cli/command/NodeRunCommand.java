package dev.troupe.cli.command;

import com.typesafe.config.Config;
import dev.troupe.api.IpNetwork;
import dev.troupe.apicommands.CommandRunner;
import dev.troupe.cli.local.LocalDatabase;
import dev.troupe.dns.HostResolverRelay;
import dev.troupe.host.network.ProxyRules;
import dev.troupe.node.adapter.NodeCgroup;
import dev.troupe.nodeprocess.NodeServer;
import dev.troupe.nodeprocess.logging.LogSetup;
import dev.troupe.nodeprocess.logging.NodeLogEncoder;
import dev.troupe.nodeprocess.settings.FollowedNetwork;
import dev.troupe.nodeprocess.settings.NodeFile;
import dev.troupe.nodeprocess.tracing.TracingSettings;
import dev.troupe.persistence.journal.StartProgress;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.network.ClusterNetwork;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code troupe node-run FILE}: runs a node in this process. {@code up} and service managers call it. */
@Command(name = "node-run", hidden = true, description = "Runs a node in this process.")
public final class NodeRunCommand implements Callable<Integer>, CommandRunner.WritesLog {
    /** The exit code with which the main method keeps the JVM running. */
    public static final int KEEPS_RUNNING = -1;

    private static final Logger LOG = LoggerFactory.getLogger(NodeRunCommand.class);

    @Parameters(paramLabel = "FILE", description = "The node's configuration.")
    private Path file = Path.of("node.conf");

    @Override
    public Integer call() {
        return run(file);
    }

    /** Starts the node with this configuration; returns {@link #KEEPS_RUNNING}, or ends the JVM. */
    public static int run(Path file) {
        List<String> warnings = new ArrayList<>();
        Config config = NodeFile.checkedSettings(file, warnings::add);
        try {
            NodeLogEncoder.configure(config);
            FailureLog.processStarts(FailureLog.IN_A_MINUTE);
            LogSetup.applyLevel(config, warnings::add);
            Runtime.getRuntime().addShutdownHook(new Thread(FailureLog::processStops, "troupe-log"));
            ProxyRules.excludeCluster(insideCluster(config));
            // troupe up prints the lines of this logger.
            warnings.forEach(
                    warning -> LoggerFactory.getLogger(StartProgress.LOGGER).warn("{}", warning));
            TracingSettings.apply(config);
            NodeCgroup.joinUnlessManaged(
                    Path.of(config.getString("troupe.node.cgroup-mount")), config.getString("troupe.node.cgroup-root"));
            // This comes first, because the node may know its database by a name.
            Path resolvConf = Path.of(config.getString("troupe.node.resolv-conf"));
            HostResolverRelay.hostNetwork(config).ifPresent(host -> HostResolverRelay.start(host, resolvConf));
            NodeServer.run(config, LocalDatabase::renewCertificate);
        } catch (Throwable failure) {
            // Threads of parts that did start would keep the JVM alive without a node.
            LOG.error("the node cannot start", failure);
            Runtime.getRuntime().halt(1);
        }
        return KEEPS_RUNNING;
    }

    /** The addresses and names of pods and Services, in the format of {@code NO_PROXY}. */
    private static List<String> insideCluster(Config config) {
        ClusterNetwork network = FollowedNetwork.open(config).current();
        return Stream.concat(
                        Stream.of(network.pods(), network.services())
                                .flatMap(ranges -> ranges.networks().stream())
                                .map(IpNetwork::toString),
                        Stream.of(".svc", ".svc." + config.getString("troupe.node.cluster-domain")))
                .toList();
    }
}
