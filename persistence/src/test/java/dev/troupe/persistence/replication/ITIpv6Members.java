package dev.troupe.persistence.replication;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.ResourceKey;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Members whose addresses are IPv6 ones. */
@Isolated("members that starve elect each other in circles")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ITIpv6Members {

    @Test
    void aSecondOneCopiesTheJournalAndWritesThroughTheLeader() throws Exception {
        ResourceKey early = new ResourceKey("configmaps", "default", "early");
        ResourceKey late = new ResourceKey("configmaps", "default", "late");
        try (TestMembers members = new TestMembers("::1")) {
            members.start("a").put(early, "copied");
            members.replicate();
            members.start("b");
            members.awaitRoles(1, 1);

            members.node("b").put(late, "replicated");

            assertThat(members.settings("b").address()).startsWith("[::1]:");
            assertThat(members.value("b", early)).isEqualTo("copied");
            assertThat(members.value("a", late)).isEqualTo("replicated");
        }
    }
}
