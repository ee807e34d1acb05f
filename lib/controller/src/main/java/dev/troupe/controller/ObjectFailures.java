package dev.troupe.controller;

import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.log.FailureLog;
import dev.troupe.protocol.object.StoredObject;
import org.slf4j.LoggerFactory;

/** Keeps a failure with the object that has caused it, and reports it in the log and by an event of that object. Thread-safe. */
public final class ObjectFailures {
    /** The reason of the events. */
    public static final String REASON = "ProcessingFailed";

    /** Kubernetes refuses an event with more than 1 KiB of text. */
    private static final int MAX_MESSAGE_CHARS = 1000;

    private final String component;
    private final EventRecorder events;
    private final FailureLog log;

    /** @param component one of few fixed names, such as {@code node-agent} */
    public ObjectFailures(String component, EventRecorder events) {
        this.component = component;
        this.events = events;
        this.log = new FailureLog(LoggerFactory.getLogger(ObjectFailures.class), component);
    }

    /**
     * Does work for an object, and returns whether it has succeeded.
     *
     * @param action a verb, such as {@code read}
     */
    public boolean attempt(String action, StoredObject object, Runnable work) {
        try {
            work.run();
            return true;
        } catch (RuntimeException | StackOverflowError e) {
            report(action, object, e);
            return false;
        }
    }

    /** Reports a failure that the caller has caught. */
    public void report(String action, StoredObject object, Throwable failure) {
        log.warn(action, object.key(), failure);
        // An event about an event could fail in the same way, without end.
        if (!object.key().resource().equals(Resources.EVENTS)) {
            String message = component + " cannot " + action + " this object: " + Failures.text(failure);
            String shortened = message.substring(0, Math.min(message.length(), MAX_MESSAGE_CHARS));
            try {
                events.record(object, "", "Warning", REASON, shortened, component);
            } catch (RuntimeException e) {
                log.warn("record an event about", object.key(), e); // the recorder reads the same object
            }
        }
    }
}
