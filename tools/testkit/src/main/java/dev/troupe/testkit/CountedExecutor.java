package dev.troupe.testkit;

import com.typesafe.config.Config;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;

/** The threads of a system with {@link ActorTime}, which learns from them when all actors rest. */
public final class CountedExecutor extends ExecutorServiceConfigurator {
    private static final int THREADS = 4;

    private final ActorTime time;

    /** Called by Pekko. */
    public CountedExecutor(Config config, DispatcherPrerequisites system) {
        super(config, system);
        this.time = (ActorTime) system.scheduler();
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory threads) {
        return () -> pool(threads);
    }

    private ExecutorService pool(ThreadFactory threads) {
        ThreadPoolExecutor pool = new Counted(threads);
        // Nobody ends the threads of a system whose time has stopped.
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    private final class Counted extends ThreadPoolExecutor {
        Counted(ThreadFactory threads) {
            super(THREADS, THREADS, 1, TimeUnit.SECONDS, new LinkedBlockingQueue<>(), threads);
        }

        @Override
        public void execute(Runnable task) {
            time.counting(super::execute).execute(task);
        }
    }
}
