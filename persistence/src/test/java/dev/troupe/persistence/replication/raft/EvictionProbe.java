package dev.troupe.persistence.replication.raft;

import java.lang.reflect.Field;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLogBase;
import org.apache.ratis.util.AwaitToRun;
import org.apache.ratis.util.Daemon;

/**
 * Takes the place of the thread that evicts entries from a log's cache. If the log is locked when that thread is told to
 * end, an eviction that has just begun waits for the lock forever.
 */
public final class EvictionProbe {
    private EvictionProbe() {}

    public static CompletableFuture<Boolean> lockedAtItsEnd(RaftMember member) throws ReflectiveOperationException {
        return lockedAtItsEnd((RaftServer.Division) field(RaftMember.class, member, "division"));
    }

    @SuppressWarnings("unchecked")
    static CompletableFuture<Boolean> lockedAtItsEnd(RaftServer.Division server) throws ReflectiveOperationException {
        var lock = (ReentrantReadWriteLock) field(RaftLogBase.class, server.getRaftLog(), "lock");
        AwaitToRun eviction = new RatisInternals(server).cacheEviction().orElseThrow();
        var thread = (AtomicReference<Daemon>) field(AwaitToRun.class, eviction, "daemon");
        CompletableFuture<Boolean> locked = new CompletableFuture<>();
        Daemon probe = Daemon.newBuilder()
                .setName("eviction-probe")
                .setRunnable(() -> {
                    while (!Thread.interrupted()) {
                        LockSupport.park();
                    }
                    locked.complete(lock.isWriteLocked());
                })
                .build();
        probe.start();
        thread.getAndSet(probe).interrupt();
        return locked;
    }

    private static Object field(Class<?> owner, Object target, String name) throws ReflectiveOperationException {
        Field field = owner.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(target);
    }
}
