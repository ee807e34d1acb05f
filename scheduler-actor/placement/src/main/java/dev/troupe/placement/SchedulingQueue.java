package dev.troupe.placement;

import dev.troupe.protocol.time.BackOff;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pending pods, in one of three states: active (tried next, by priority and age), backing off (tried soon), or
 * parked (tried after an event that may help). A pod that is woken before the end of its back-off is tried only when no
 * active pod waits. For one thread.
 */
public final class SchedulingQueue {
    private final BackOff backOff;
    private final Duration longestParking;
    private final Map<String, Waiting> waiting = new HashMap<>();
    private final PriorityQueue<Waiting> active =
            new PriorityQueue<>(Comparator.<Waiting>comparingInt(entry -> entry.pod.priority())
                    .reversed()
                    .thenComparingLong(entry -> entry.number));
    private final PriorityQueue<Waiting> backingOff = new PriorityQueue<>(
            Comparator.<Waiting, Instant>comparing(entry -> entry.notBefore).thenComparingLong(entry -> entry.number));
    private final Set<Waiting> parked = new LinkedHashSet<>();

    /** The number of each event's last occurrence. An attempt may have missed those after its beginning. */
    private final Map<ClusterEvent, Long> lastHappened = new EnumMap<>(ClusterEvent.class);

    private long happenings;
    private long arrivals;

    /**
     * @param longestParking the time after which a parked pod is tried without an event
     */
    public SchedulingQueue(BackOff backOff, Duration longestParking) {
        this.backOff = backOff;
        this.longestParking = longestParking;
    }

    private enum Place {
        ACTIVE,
        BACKING_OFF,
        PARKED,
        /** Removed for an attempt; it returns to the queue or leaves it. */
        TAKEN
    }

    private static final class Waiting {
        final long number;
        final Instant since;
        PodInfo pod;
        Place place = Place.ACTIVE;
        int attempts;
        Instant notBefore = Instant.MIN;
        Instant parkedAt = Instant.MIN;
        Set<ClusterEvent> helpedBy = EnumSet.noneOf(ClusterEvent.class);

        /** The number of the last event before its attempt. */
        long takenAfter;

        boolean changedSinceTaken;

        Waiting(long number, Instant since, PodInfo pod) {
            this.number = number;
            this.since = since;
            this.pod = pod;
        }
    }

    /** Adds a pending pod, or updates it. */
    public void put(PodInfo pod, boolean worthATry, Instant now) {
        Waiting entry = waiting.get(pod.uid());
        if (entry == null) {
            entry = new Waiting(arrivals++, now, pod);
            waiting.put(pod.uid(), entry);
            active.add(entry);
            return;
        }
        boolean reorder = entry.place == Place.ACTIVE && entry.pod.priority() != pod.priority();
        if (reorder) {
            active.remove(entry);
        }
        entry.pod = pod;
        if (reorder) {
            active.add(entry);
        }
        if (worthATry) {
            entry.changedSinceTaken = true;
            if (entry.place == Place.PARKED) {
                wake(entry, now);
            }
        }
    }

    /** The newest version of a pod; null if it is not in the queue. */
    public @Nullable PodInfo pod(String uid) {
        Waiting entry = waiting.get(uid);
        return entry == null ? null : entry.pod;
    }

    /** Wakes one pod, because something of its own has changed. */
    public void wake(String uid, Instant now) {
        Waiting entry = waiting.get(uid);
        if (entry != null) {
            put(entry.pod, true, now);
        }
    }

    /** Removes a pod that is bound, deleted, or assigned to another scheduler. */
    public void remove(String uid) {
        Waiting entry = waiting.remove(uid);
        if (entry != null) {
            leave(entry);
        }
    }

    /** The next pod to try; null if there is none at this time. */
    public @Nullable PodInfo take(Instant now) {
        while (!backingOff.isEmpty() && !backingOff.peek().notBefore.isAfter(now)) {
            activate(backingOff.remove());
        }
        Waiting next = active.poll();
        if (next == null) {
            next = backingOff.poll();
        }
        if (next == null) {
            return null;
        }
        next.place = Place.TAKEN;
        next.attempts++;
        next.takenAfter = happenings;
        next.changedSinceTaken = false;
        return next.pod;
    }

    /** The number of attempts for a pod; 0 if it is not in the queue. */
    public int attempts(String uid) {
        Waiting entry = waiting.get(uid);
        return entry == null ? 0 : entry.attempts;
    }

    /** Returns since when the pod has been in the queue, or null if it is not there. */
    public @Nullable Instant since(String uid) {
        Waiting entry = waiting.get(uid);
        return entry == null ? null : entry.since;
    }

    /**
     * No node is suitable for the pod: parks it until an event may help, or queues it again if such an event has
     * occurred.
     */
    public void refused(String uid, Set<ClusterEvent> helpedBy, Instant now) {
        Waiting entry = waiting.get(uid);
        if (entry == null) {
            return;
        }
        entry.helpedBy = helpedBy;
        entry.notBefore = now.plus(backOff.after(entry.attempts));
        park(entry, now);
        if (entry.changedSinceTaken
                || lastHappened.entrySet().stream()
                        .anyMatch(last -> last.getValue() > entry.takenAfter && helps(entry, last.getKey()))) {
            wake(entry, now);
        }
    }

    /** The pod could not be bound for a temporary reason. */
    public void failed(String uid, Instant now) {
        Waiting entry = waiting.get(uid);
        if (entry == null) {
            return;
        }
        entry.notBefore = now.plus(backOff.after(entry.attempts));
        // Parked instead of backing off, because pods in back-off are tried as soon as the queue is idle.
        entry.helpedBy = EnumSet.noneOf(ClusterEvent.class);
        park(entry, now);
    }

    /** Wakes the pods that these events may help. */
    public void happened(Set<ClusterEvent> events, Instant now) {
        if (events.isEmpty()) {
            return;
        }
        happenings++;
        for (ClusterEvent event : events) {
            lastHappened.put(event, happenings);
        }
        wakeParked(entry -> events.stream().anyMatch(event -> helps(entry, event)), now);
    }

    /** Wakes pods that were parked for too long, and failed ones at the end of their back-off. */
    public void timePassed(Instant now) {
        wakeParked(
                entry -> (entry.helpedBy.isEmpty() && !entry.notBefore.isAfter(now))
                        || !entry.parkedAt.plus(longestParking).isAfter(now),
                now);
    }

    private void wakeParked(Predicate<Waiting> due, Instant now) {
        if (!parked.isEmpty()) {
            parked.stream().filter(due).toList().forEach(entry -> wake(entry, now));
        }
    }

    /** The number of pods in all states. */
    public int size() {
        return waiting.size();
    }

    /** The number of pods that are tried next. */
    public int active() {
        return active.size();
    }

    /** The number of pods that are tried soon. */
    public int backingOff() {
        return backingOff.size();
    }

    /** The number of pods that wait for an event. */
    public int parked() {
        return parked.size();
    }

    private void park(Waiting entry, Instant now) {
        leave(entry);
        entry.parkedAt = now;
        entry.place = Place.PARKED;
        parked.add(entry);
    }

    /** Looks only where the entry is, because a search in a priority queue reads all of it. */
    private void leave(Waiting entry) {
        switch (entry.place) {
            case ACTIVE -> active.remove(entry);
            case BACKING_OFF -> backingOff.remove(entry);
            case PARKED -> parked.remove(entry);
            case TAKEN -> {}
        }
    }

    private static boolean helps(Waiting entry, ClusterEvent event) {
        return event == ClusterEvent.POD_CHANGED || entry.helpedBy.contains(event);
    }

    private void wake(Waiting entry, Instant now) {
        parked.remove(entry);
        if (entry.notBefore.isAfter(now)) {
            entry.place = Place.BACKING_OFF;
            backingOff.add(entry);
        } else {
            activate(entry);
        }
    }

    private void activate(Waiting entry) {
        entry.place = Place.ACTIVE;
        active.add(entry);
    }
}
