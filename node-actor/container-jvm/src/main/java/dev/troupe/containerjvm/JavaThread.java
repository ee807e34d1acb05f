package dev.troupe.containerjvm;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One thread of a dump. The names of locks are valid only within that dump.
 *
 * @param cpuMillis 0 if the dump does not tell
 * @param frames the top of its stack
 * @param awaited the monitor or the synchronizer for which it waits
 */
record JavaThread(
        String name,
        long id,
        boolean isVirtual,
        long cpuMillis,
        String state,
        List<String> frames,
        Optional<Lock> awaited,
        Set<Lock> heldLocks) {

    private static final Pattern CONCURRENT_LOCK = Pattern.compile("java\\.util\\.concurrent\\.locks\\.\\w+Lock\\b");

    /** @param isLock false for a synchronizer that nobody holds, such as a queue's condition */
    record Lock(String name, String type, boolean isLock) {}

    boolean waitsForLock() {
        return awaited.filter(Lock::isLock).isPresent();
    }

    boolean waitsForConcurrentLock() {
        return awaited.filter(lock -> isConcurrentLock(lock.type())).isPresent();
    }

    boolean holdsConcurrentLock() {
        return heldLocks.stream().anyMatch(lock -> isConcurrentLock(lock.type()));
    }

    private static boolean isConcurrentLock(String type) {
        return CONCURRENT_LOCK.matcher(type).lookingAt();
    }

    /** Virtual threads often have no name. */
    String title() {
        return '"' + name + '"' + (isVirtual ? " (virtual #" + id + ')' : "");
    }

    /** Reads the lines below a thread's heading, as {@code Thread.print} and {@code Thread.dump_to_file} write them. */
    static final class Builder {
        private static final int MAX_HELD_LOCKS = 16;
        private static final String STATE = "java.lang.Thread.State: ";
        private static final Pattern LOCK = Pattern.compile("- ([^<]*)<([^>]*)>(?: \\(a (.*)\\))?.*");

        private final String name;
        private final long id;
        private final boolean isVirtual;
        private final long cpuMillis;
        private final StackTop top = new StackTop();
        private final List<String> frames = new ArrayList<>();
        private final Set<Lock> held = new HashSet<>();
        private String state;
        private Optional<Lock> awaited = Optional.empty();

        /** Both dumps list a monitor as locked while the thread has released it in {@code Object.wait}. */
        private String released = "";

        private Builder(String name, long id, boolean isVirtual, long cpuMillis, String state) {
            this.name = StackTop.shortened(name);
            this.id = id;
            this.isVirtual = isVirtual;
            this.cpuMillis = cpuMillis;
            this.state = state;
        }

        /** {@code Thread.print} gives no state for the carrier of a virtual thread. */
        static Builder platform(String name, long id, long cpuMillis) {
            return new Builder(name, id, false, cpuMillis, "carries a virtual thread");
        }

        static Builder listed(String name, long id, boolean isVirtual, String state) {
            return new Builder(name, id, isVirtual, 0, state);
        }

        void add(String line) {
            Matcher lock = LOCK.matcher(line);
            if (line.startsWith(STATE)) {
                state = StackTop.shortened(line.substring(STATE.length()));
            } else if (line.startsWith("at ")) {
                top.shown(line).ifPresent(frames::add);
            } else if (lock.matches()) {
                String type = lock.group(3) == null ? lock.group(2).replaceFirst("@\\w+$", "") : lock.group(3);
                addLock(lock.group(1).strip(), lock.group(2), StackTop.shortened(type));
            }
        }

        private void addLock(String relation, String lock, String type) {
            switch (relation) {
                case "locked", "" -> {
                    if (held.size() < MAX_HELD_LOCKS) {
                        held.add(new Lock(lock, type, true));
                    }
                }
                case "waiting to lock", "waiting to re-lock in wait()" -> {
                    awaited = Optional.of(new Lock(lock, type, true));
                    released = lock;
                }
                case "parking to wait for" -> awaited = Optional.of(new Lock(lock, type, isConcurrentLock(type)));
                case "waiting on" -> released = lock;
                default -> {}
            }
        }

        JavaThread build() {
            held.removeIf(lock -> lock.name().equals(released));
            return new JavaThread(
                    name, id, isVirtual, cpuMillis, state, List.copyOf(frames), awaited, Set.copyOf(held));
        }
    }
}
