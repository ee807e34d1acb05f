package dev.troupe.persistence.replication;

import dev.troupe.persistence.replication.state.LogCommand;

/** Admits new members. */
public final class MemberAdmission {
    /** Answered when the new member may start. */
    public static final Topic<Request, Topic.Nothing> ADMIT = new Topic<>("admit", Request.class, Topic.Nothing.class);

    /** @param seen the index that the asked member had applied just before */
    public record Request(String id, String name, String address, long seen) {}

    private MemberAdmission() {}

    /** Raft would count the answers of the new member for a former one at its address, so that must have lost its role. */
    static Topic.Nothing admit(LocalMember member, JournalGroup group, Request request) {
        group.await(group.barrier());
        if (request.seen() < member.lastRemoval()) {
            throw new IllegalStateException("a member was removed while this request was under way");
        }
        LogCommand.Admit admit = new LogCommand.Admit(request.id(), request.name(), request.address());
        if (member.state().member(admit.id()).isEmpty() && !group.decide(admit)) {
            throw new IllegalStateException(member.id() + " has this name or address itself");
        }
        group.await(group.barrier());
        boolean taken = member.raft().addresses().entrySet().stream()
                .anyMatch(other -> other.getValue().equals(admit.address())
                        && !other.getKey().equals(admit.id()));
        if (taken || member.raft().rolesIndex() > member.applied().get()) {
            throw new IllegalStateException("the former member at " + admit.address() + " is not removed yet");
        }
        return new Topic.Nothing();
    }
}
