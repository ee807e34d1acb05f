package dev.troupe.controller;

import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.TimerScheduler;
import org.apache.pekko.japi.function.Function2;
import org.jspecify.annotations.Nullable;

/**
 * Schedules the blocking work of an actor that keeps the host in step with the cluster. Nothing runs before the actor has
 * loaded its state, one run ends before the next begins, and all requests during a run lead to one further run.
 *
 * <pre>
 * LOADING               ── loaded ──► IDLE
 * IDLE                  ── request, poll ──► RUNNING
 * WAITING_TO_RETRY      ── request, poll ──► RUNNING
 * RUNNING               ── request ──► RUNNING_AND_REQUESTED
 * RUNNING               ── succeeded, finished ──► IDLE
 * RUNNING               ── failed, backOff, retryAfter ──► WAITING_TO_RETRY
 * RUNNING_AND_REQUESTED ── succeeded, finished, failed ──► RUNNING
 * RUNNING_AND_REQUESTED ── backOff, retryAfter ──► WAITING_TO_RETRY
 * </pre>
 *
 * <p>The loop is a part of its actor's state, so only that actor may call it.
 *
 * @param <C> the messages of the actor
 */
public final class HostLoop<C> {
    /** The states of a loop. */
    public enum State {
        /** The actor does not know the whole state yet. Requests are ignored, because the first run covers them. */
        LOADING,
        IDLE,
        RUNNING,
        /** Something has changed since the present run began. */
        RUNNING_AND_REQUESTED,
        /** The last run has failed, and the timer is set. A new request does not wait for it. */
        WAITING_TO_RETRY
    }

    /** The starter has failed, and may have lost the work that was due. That is no fault of the change that has requested the run. */
    static final class StartFailed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private StartFailed(RuntimeException cause) {
            super(cause);
        }
    }

    private final ActorContext<C> context;
    private final TimerScheduler<C> timers;
    private final C wakeUp;
    private final Runnable starter;
    private final List<Runnable> afterThisRun = new ArrayList<>();
    private final List<Runnable> afterNextRun = new ArrayList<>();
    private State state = State.LOADING;
    private int failures;

    /**
     * Creates a loop in the state {@link State#LOADING}.
     *
     * @param wakeUp the message of the loop's timer, to which the actor responds with {@link #request} or {@link #poll}
     * @param starter reads the actor's state and passes the work to {@link #run}, or returns if there is nothing to do
     */
    public HostLoop(ActorContext<C> context, TimerScheduler<C> timers, C wakeUp, Runnable starter) {
        this.context = context;
        this.timers = timers;
        this.wakeUp = wakeUp;
        this.starter = starter;
    }

    /** Returns the present state. */
    public State state() {
        return state;
    }

    /** Returns whether the actor knows the whole state. */
    public boolean isLoaded() {
        return state != State.LOADING;
    }

    /** Returns whether a request would start a run at once. */
    public boolean canStart() {
        return state == State.IDLE || state == State.WAITING_TO_RETRY;
    }

    /** Records that the actor knows the whole state. The first run still needs a request. */
    public void loaded() {
        if (state == State.LOADING) {
            state = State.IDLE;
        }
    }

    /** Starts a run now, or after the present one. */
    public void request() {
        switch (state) {
            case IDLE, WAITING_TO_RETRY -> start();
            case RUNNING -> state = State.RUNNING_AND_REQUESTED;
            case LOADING, RUNNING_AND_REQUESTED -> {}
        }
    }

    /** Starts a run unless one is under way. It suits periodic work, for which the next period is early enough. */
    public void poll() {
        if (canStart()) {
            start();
        }
    }

    /** Sets the loop's only timer, in place of an earlier time. A run that starts meanwhile does not cancel it. */
    public void wakeUpAfter(Duration delay) {
        timers.startSingleTimer(HostLoop.class, wakeUp, delay);
    }

    /** Returns whether the timer is set, by {@link #wakeUpAfter} or for a retry. */
    public boolean isTimerSet() {
        return timers.isTimerActive(HostLoop.class);
    }

    /**
     * Begins a run. Only the starter calls this.
     *
     * @param work the work, which is under way on another thread
     * @param outcome makes the message in response to which the actor ends the run, for example with {@link #succeeded}
     */
    public <T> void run(CompletionStage<T> work, Function2<@Nullable T, @Nullable Throwable, C> outcome) {
        state = State.RUNNING;
        context.pipeToSelf(work, outcome);
    }

    /** Ends the run and resets the back-off. If another run was requested, it starts now. */
    public void succeeded() {
        failures = 0;
        finished();
    }

    /** Ends the run, and neither retries it nor resets the back-off. If another run was requested, it starts now. */
    public void finished() {
        endAndContinue(State.IDLE);
    }

    /** Ends the run, and retries it after {@link BackOff#HOST}. If another run was requested, it starts now. */
    public void failed() {
        failures++;
        wakeUpAfter(BackOff.HOST.after(failures));
        endAndContinue(State.WAITING_TO_RETRY);
    }

    /** Ends the run, and retries it after {@link BackOff#HOST}. A run that was requested meanwhile waits as well. */
    public void backOff() {
        failures++;
        retryAfter(BackOff.HOST.after(failures));
    }

    /** Ends the run, and retries it after this delay. A run that was requested meanwhile waits as well. */
    public void retryAfter(Duration delay) {
        wakeUpAfter(delay);
        end(State.WAITING_TO_RETRY);
        runAndClear(afterNextRun);
    }

    /**
     * Calls back when the runs that have been requested so far have ended, whether they succeed or fail. It waits neither
     * for a retry nor for the actor to load its state.
     */
    public void afterRequestedRuns(Runnable callback) {
        switch (state) {
            case RUNNING -> afterThisRun.add(callback);
            case RUNNING_AND_REQUESTED -> afterNextRun.add(callback);
            case LOADING, IDLE, WAITING_TO_RETRY -> callback.run();
        }
    }

    private void start() {
        state = State.IDLE;
        afterThisRun.addAll(afterNextRun);
        afterNextRun.clear();
        try {
            starter.run();
        } catch (RuntimeException e) {
            throw new StartFailed(e);
        }
        if (state == State.IDLE) {
            // The starter has found nothing to do.
            runAndClear(afterThisRun);
        }
    }

    private void endAndContinue(State next) {
        boolean requested = state == State.RUNNING_AND_REQUESTED;
        end(next);
        if (requested) {
            start();
        }
    }

    private void end(State next) {
        // An actor that has restarted can still receive the outcome of a run from before.
        if (state != State.LOADING) {
            state = next;
        }
        runAndClear(afterThisRun);
    }

    private static void runAndClear(List<Runnable> callbacks) {
        List<Runnable> due = List.copyOf(callbacks);
        callbacks.clear();
        due.forEach(Runnable::run);
    }
}
