package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.troupe.persistence.replication.plan.Roles;
import dev.troupe.persistence.replication.raft.RaftMember;
import dev.troupe.persistence.replication.raft.RaftOptions;
import dev.troupe.persistence.replication.state.GroupMember;
import dev.troupe.persistence.replication.state.GroupState;
import dev.troupe.persistence.replication.state.LogPosition;
import dev.troupe.pki.NodeIdentity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.util.CodeInjectionForTesting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Raft servers without databases. All crash in each change of voters, which has reached only some of their logs. */
@Isolated("members that starve elect each other in circles")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ITRoleChanges {
    private static final List<String> NAMES = List.of("a", "b", "c", "d", "e");
    private static final String APPEND_ENTRIES = "RaftServerImpl.appendEntries";
    private static final Duration OFTEN = Duration.ofMillis(20);

    /** By the ids of members: the first entry that does not reach them. */
    private static final Map<String, Predicate<LogEntryProto>> CUTS = new ConcurrentHashMap<>();

    /**
     * A change is two entries: one with the old and the new voters, and one with the new ones. Either the member whose
     * role changes hears nothing, or all hear only the first.
     */
    private enum Heard {
        NOTHING(LogEntryProto::hasConfigurationEntry),
        FIRST_ENTRY(entry ->
                entry.hasConfigurationEntry() && entry.getConfigurationEntry().getOldPeersCount() == 0);

        @SuppressWarnings("ImmutableEnumChecker")
        private final Predicate<LogEntryProto> lost;

        Heard(Predicate<LogEntryProto> lost) {
            this.lost = lost;
        }
    }

    @Test
    void aLeaderIsElectedAfterACrashAtEachStep() throws Exception {
        CodeInjectionForTesting.put(APPEND_ENTRIES, (member, _, arguments) -> {
            Predicate<LogEntryProto> lost = CUTS.getOrDefault(member.toString(), _ -> false);
            if (((AppendEntriesRequestProto) arguments[1])
                    .getEntriesList().stream().anyMatch(lost)) {
                throw new IllegalStateException("the link is cut");
            }
            return false;
        });
        try (ExecutorService walks = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<?>> all = new ArrayList<>();
            for (Heard heard : Heard.values()) {
                all.add(walks.submit(() -> growAndShrink(heard)));
            }
            for (Future<?> walk : all) {
                walk.get();
            }
        } finally {
            CodeInjectionForTesting.remove(APPEND_ENTRIES);
        }
    }

    private static Roles growAndShrink(Heard heard) throws IOException {
        try (Group group = new Group(heard)) {
            group.start("a");
            for (String name : NAMES.subList(1, NAMES.size())) {
                Set<String> voters = group.awaitAgreement().voters();
                Roles listening = new Roles(voters, Set.of(group.id(name)), Set.of());
                Set<String> more = new HashSet<>(voters);
                more.add(group.id(name));
                group.start(name);
                group.change(new Roles(voters, Set.of(), Set.of()), listening);
                group.crashWhile(name, group.awaitAgreement(), new Roles(more, Set.of(), Set.of()));
                assertThat(group.awaitAgreement().voters()).isEqualTo(more);
            }
            for (int left = 4; left >= 3; left--) {
                Roles before = group.awaitAgreement();
                String leaving = group.aFollower();
                group.crashWhile(leaving, before, before.without(group.id(leaving)));
                assertThat(group.awaitAgreement().voters()).hasSize(left);
            }
            return group.awaitAgreement();
        }
    }

    private static final class Group implements AutoCloseable {
        private final Heard heard;
        private final TestMembers files = new TestMembers();
        private final String uuid = UUID.randomUUID().toString();
        private final Map<String, RaftMember> running = new ConcurrentHashMap<>();
        private final Map<String, String> addresses = new HashMap<>();
        private final ScheduledExecutorService upkeep = Executors.newSingleThreadScheduledExecutor();
        private final Future<?> ticks;

        Group(Heard heard) throws IOException {
            this.heard = heard;
            this.ticks = upkeep.scheduleWithFixedDelay(this::tick, 0, 250, TimeUnit.MILLISECONDS);
        }

        private synchronized void tick() {
            for (RaftMember member : running.values()) {
                try {
                    member.followRoles();
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            }
        }

        String id(String name) {
            return heard + "-" + name;
        }

        void start(String name) throws IOException {
            ReplicationSettings settings = files.settings(name);
            if (addresses.put(id(name), settings.address()) == null) {
                files.certify(name, NodeIdentity.Role.CONTROL, Instant.now());
            }
            List<GroupMember> known = NAMES.subList(0, NAMES.indexOf(name) + 1).stream()
                    .map(each -> GroupMember.admitted(
                            id(each), each, files.settings(each).address()))
                    .toList();
            GroupState state = new GroupState(uuid, 1, 0, 0, 0, 0, known);
            // A member that joins has a copy of a database.
            LogPosition copied = name.equals("a") ? new LogPosition(0, -1, state) : new LogPosition(1, 0, state);
            RaftMember member = new RaftMember(new RaftOptions(settings), id(name), state, new NoDatabase(copied));
            member.start();
            running.put(name, member);
        }

        private synchronized void stopAll() throws IOException {
            List<RaftMember> all = List.copyOf(running.values());
            running.clear();
            List<Callable<RaftMember>> closings = all.stream()
                    .<Callable<RaftMember>>map(member -> () -> {
                        member.close();
                        return member;
                    })
                    .toList();
            try (ExecutorService threads = Executors.newCachedThreadPool()) {
                threads.invokeAll(closings).forEach(Future::resultNow);
            } catch (InterruptedException e) {
                throw new IOException(e);
            }
        }

        private String leader() {
            return await("a leader of "
                            + running.keySet().stream().map(this::id).toList())
                    .atMost(TestMembers.TIMEOUT)
                    .pollInterval(OFTEN)
                    .until(
                            () -> running.keySet().stream()
                                    .filter(name -> member(name).leads())
                                    .findAny(),
                            Optional::isPresent)
                    .orElseThrow();
        }

        private RaftMember member(String name) {
            return Objects.requireNonNull(running.get(name));
        }

        String aFollower() {
            String leader = leader();
            return running.keySet().stream()
                    .filter(name -> !name.equals(leader))
                    .findAny()
                    .orElseThrow();
        }

        /** Returns when the leader's log has the first entry of the change, or both. */
        void change(Roles before, Roles after) {
            await(after.toString())
                    .atMost(TestMembers.TIMEOUT)
                    .pollInterval(OFTEN)
                    .until(() -> {
                        RaftMember leader = member(leader());
                        if (leader.roles().equals(before)) { // refused while another attempt runs
                            CompletableFuture<Void> _ = leader.assign(before, after, addresses);
                        }
                        return leader.roles().voters().equals(after.voters())
                                && leader.roles().listeners().equals(after.listeners());
                    });
        }

        /** The leader stays away during the next election, if a majority is left without it. */
        void crashWhile(String changing, Roles before, Roles after) throws IOException {
            String leader = leader();
            List<String> all =
                    running.keySet().stream().sorted(Comparator.reverseOrder()).toList();
            List<String> deaf = heard == Heard.NOTHING ? List.of(changing) : all;
            deaf.forEach(name -> CUTS.put(id(name), heard.lost));
            change(before, after);
            Roles stored = heard == Heard.NOTHING && after.voters().size() > 2
                    ? after
                    : new Roles(after.voters(), after.listeners(), before.voters());
            await("the logs have " + stored)
                    .atMost(TestMembers.TIMEOUT)
                    .pollInterval(OFTEN)
                    .until(() -> all.stream()
                            .filter(name -> heard == Heard.FIRST_ENTRY || !name.equals(changing))
                            .map(this::member)
                            .allMatch(member -> member.unflushed().isEmpty()
                                    && (member.roles().equals(stored)
                                            || member.roles().equals(after))));
            stopAll();
            all.forEach(name -> CUTS.remove(id(name)));

            boolean spare = stored.isMajority(after.without(id(leader)).voters());
            for (String name : all) {
                if (after.contains(id(name)) && !(spare && name.equals(leader))) {
                    start(name);
                }
            }
            leader();
            if (spare) {
                start(leader);
            }
        }

        /** Waits until all that have a role know the leader's last change. */
        Roles awaitAgreement() {
            await("all know the same roles")
                    .atMost(TestMembers.TIMEOUT)
                    .pollInterval(OFTEN)
                    .until(() -> {
                        RaftMember leader = member(leader());
                        Roles roles = leader.roles();
                        return roles.formerVoters().isEmpty()
                                && running.keySet().stream()
                                        .filter(name -> roles.contains(id(name)))
                                        .map(this::member)
                                        .allMatch(member -> member.committed() >= leader.rolesIndex()
                                                && member.roles().equals(roles));
                    });
            return member(leader()).roles();
        }

        @Override
        public void close() throws IOException {
            boolean failed = ticks.isDone();
            upkeep.shutdown();
            stopAll();
            files.close();
            assertThat(failed).as("followRoles has failed").isFalse();
        }
    }
}
