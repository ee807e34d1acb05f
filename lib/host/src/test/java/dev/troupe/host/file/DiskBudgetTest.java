package dev.troupe.host.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskBudgetTest {
    @TempDir
    Path folder;

    @Test
    void countsTheBytesToBeWrittenInAFolderThatDoesNotExistYet() throws IOException {
        DiskBudget budget = DiskBudget.ofPercent(folder.resolve("a/b"), 0);
        assertThat(budget.hasRoom(1)).isTrue();
        assertThatIOException()
                .isThrownBy(() -> budget.requireRoom(1L << 60))
                .withMessageStartingWith("the node's disk is too full");
    }

    @Test
    void aSettingCanOnlyRaiseTheReserve() throws IOException {
        long percent = Files.getFileStore(folder).getTotalSpace() / 100;
        DiskBudget budget = DiskBudget.ofPercent(folder, 17);
        assertThat(budget.forFolder(folder, 12).reserveBytes()).isEqualTo(17 * percent);
        assertThat(budget.forFolder(folder, 30).reserveBytes()).isEqualTo(30 * percent);
    }

    @Test
    void aFailingReclaimerDoesNotStopTheNext() {
        AtomicLong reserve = new AtomicLong(Long.MAX_VALUE);
        DiskBudget budget = new DiskBudget(folder, _ -> reserve.get());
        budget.addReclaimer(() -> {
            throw new IllegalStateException("broken");
        });
        assertThat(budget.reclaim()).isFalse();
        budget.addReclaimer(() -> reserve.set(0));
        assertThat(budget.reclaim()).isTrue();
        assertThat(budget.reclaim()).isFalse();
    }
}
