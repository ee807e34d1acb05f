package dev.troupe.nodeprocess.jvm;

import com.typesafe.config.Config;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ForkJoinPool;
import java.util.concurrent.ForkJoinTask;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadLocalRandom;
import org.apache.pekko.dispatch.DispatcherPrerequisites;
import org.apache.pekko.dispatch.ExecutorServiceConfigurator;
import org.apache.pekko.dispatch.ExecutorServiceFactory;
import org.apache.pekko.dispatch.ForkJoinExecutorConfigurator;
import org.apache.pekko.dispatch.MonitorableThreadFactory;
import org.apache.pekko.dispatch.ThreadPoolConfig;

/**
 * Pekko's fork-join executor, in which busy actors cannot keep others waiting.
 *
 * <p>A thread of the JDK's pool takes tasks from outside only when it has none of its own, and an actor with more messages
 * queues itself again at the same thread. So as many busy actors as there are threads would stop all others: controllers that
 * read all pods, for example, would stop all requests.
 *
 * <p>Actors that never return from a message would also take all threads. So the pool gets one more thread for each second
 * in which it does nothing else, and gives it back when it is idle.
 */
public final class FairExecutor extends ExecutorServiceConfigurator {
    /** On average once in this many tasks from within the pool, a thread also queues a task from outside. */
    private static final int OWN_TASKS = 8;

    private static final int MAX_SPARE_THREADS = 64;
    private static final Duration STALL = Duration.ofSeconds(1);

    private final int threads;

    /** Called by Pekko, with the settings of a dispatcher; uses only the parallelism of its {@code fork-join-executor}. */
    public FairExecutor(Config dispatcher, DispatcherPrerequisites prerequisites) {
        super(dispatcher, prerequisites);
        Config pool = dispatcher.getConfig("fork-join-executor");
        this.threads = ThreadPoolConfig.scaledPoolSize(
                pool.getInt("parallelism-min"), pool.getDouble("parallelism-factor"), pool.getInt("parallelism-max"));
    }

    @Override
    public ExecutorServiceFactory createExecutorServiceFactory(String id, ThreadFactory factory) {
        MonitorableThreadFactory general = (MonitorableThreadFactory) factory;
        return () -> {
            Pool pool = new Pool(threads, general.withName(general.name() + '-' + id));
            Thread.ofPlatform().daemon().name("spare-threads").start(() -> pool.replaceStuckThreads(threads));
            return pool;
        };
    }

    private static final class Pool extends ForkJoinPool {
        private volatile boolean hasProgressed;

        Pool(int threads, MonitorableThreadFactory factory) {
            super(threads, factory, MonitorableThreadFactory.doNothing(), /* asyncMode= */ true);
        }

        void replaceStuckThreads(int threads) {
            try {
                while (!isShutdown()) {
                    hasProgressed = false;
                    execute(() -> hasProgressed = true);
                    Thread.sleep(STALL);
                    int parallelism = getParallelism();
                    if (!hasProgressed && parallelism < threads + MAX_SPARE_THREADS) {
                        setParallelism(parallelism + 1);
                        submitAgain();
                    } else if (parallelism > threads && getActiveThreadCount() < parallelism - 1) {
                        setParallelism(parallelism - 1);
                    }
                }
            } catch (InterruptedException | RejectedExecutionException stopping) {
                // The actor system ends.
            }
        }

        /** The pool starts a thread only for a task that arrives in an empty queue. */
        private void submitAgain() {
            List<ForkJoinTask<?>> waiting = new ArrayList<>();
            for (ForkJoinTask<?> task = pollSubmission(); task != null; task = pollSubmission()) {
                waiting.add(task);
            }
            waiting.forEach(this::execute);
        }

        @Override
        public void execute(Runnable work) {
            if (ForkJoinTask.getPool() == this && ThreadLocalRandom.current().nextInt(OWN_TASKS) == 0) {
                hasProgressed = true;
                ForkJoinTask<?> waiting = pollSubmission();
                if (waiting != null) {
                    execute(waiting);
                }
            }
            execute(
                    work instanceof ForkJoinTask<?> mailbox
                            ? mailbox
                            : new ForkJoinExecutorConfigurator.PekkoForkJoinTask(work));
        }
    }
}
