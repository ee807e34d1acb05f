package dev.troupe.persistence.replication.raft;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.ServerImplUtils;
import org.apache.ratis.server.raftlog.LogProtoUtils;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLog;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.MemoizedSupplier;

/**
 * The parts of a Ratis server that Troupe needs, and that are not public. If a version of Ratis lacks one, no member
 * starts. Callers that deal with roles hold the server's monitor, as Ratis does when it changes a role.
 */
final class RatisInternals {
    private static final String REASON = "listeners answer candidates";

    private final RaftServer.Division server;
    private final Bound setRole;
    private final Bound startAsPeer;
    private final Bound changeToFollower;
    private final Bound pauseElections;
    private final Bound leaderState;
    private final Bound putConfiguration;
    private final MemoizedSupplier<?> log;
    private final VarHandle cacheEviction;

    /** A method of one object. */
    private record Bound(Object target, Method method) {
        static Bound of(Object target, String name, Class<?>... parameters) throws NoSuchMethodException {
            Method method = target.getClass().getDeclaredMethod(name, parameters);
            method.setAccessible(true);
            return new Bound(target, method);
        }

        Object call(Object... arguments) {
            try {
                return method.invoke(target, arguments);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException("Ratis has failed in " + method.getName(), e);
            }
        }
    }

    RatisInternals(RaftServer.Division server) {
        this.server = server;
        try {
            Object role = field(server, "role");
            this.setRole = Bound.of(server, "setRole", RaftPeerRole.class, Object.class);
            this.startAsPeer = Bound.of(server, "startAsPeer", RaftPeerRole.class);
            this.changeToFollower =
                    Bound.of(server, "changeToFollowerAndPersistMetadata", long.class, boolean.class, Object.class);
            this.pauseElections = Bound.of(role, "setLeaderElectionPause", boolean.class);
            this.leaderState = Bound.of(role, "getLeaderState");
            this.putConfiguration = Bound.of(
                    field(field(server, "state"), "configurationManager"),
                    "addRaftConfigurationImpl",
                    long.class,
                    server.getRaftConf().getClass());
            this.log = (MemoizedSupplier<?>) field(field(server, "state"), "log");
            this.cacheEviction = MethodHandles.privateLookupIn(SegmentedRaftLog.class, MethodHandles.lookup())
                    .findVarHandle(SegmentedRaftLog.class, "cacheEviction", AwaitToRun.class);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("this version of Ratis does not fit to Troupe", e);
        }
    }

    private static Object field(Object target, String name) throws ReflectiveOperationException {
        Field field = target.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }

    /** The thread that evicts entries from the log's cache. There is none before the log has been opened. */
    Optional<AwaitToRun> cacheEviction() {
        return log.isInitialized() ? Optional.of((AwaitToRun) cacheEviction.get(log.get())) : Optional.empty();
    }

    void pauseElections(boolean pause) {
        pauseElections.call(pause);
    }

    /** For a server that is still starting. */
    void startAsFollower() {
        startAsPeer.call(RaftPeerRole.FOLLOWER);
    }

    void listenerToFollower() {
        setRole.call(RaftPeerRole.FOLLOWER, REASON);
    }

    void candidateToFollower() {
        changeToFollower.call(server.getInfo().getCurrentTerm(), true, REASON);
    }

    boolean hasLeaderState() {
        return ((Optional<?>) leaderState.call()).isPresent();
    }

    void putWithFormerListeners(RaftConfiguration roles, List<RaftPeer> formerListeners) {
        put(ServerImplUtils.newRaftConfiguration(
                List.copyOf(roles.getCurrentPeers(RaftPeerRole.FOLLOWER)),
                List.copyOf(roles.getCurrentPeers(RaftPeerRole.LISTENER)),
                roles.getLogEntryIndex(),
                List.copyOf(roles.getPreviousPeers(RaftPeerRole.FOLLOWER)),
                formerListeners));
    }

    void put(LogEntryProto configuration) {
        put(LogProtoUtils.toRaftConfiguration(configuration));
    }

    /** Adds a configuration, or replaces that with the same index, in memory only. */
    private void put(RaftConfiguration configuration) {
        synchronized (putConfiguration.target()) {
            putConfiguration.call(configuration.getLogEntryIndex(), configuration);
        }
    }
}
