package dev.troupe.storage.adapter;

import java.io.IOException;
import java.nio.file.Path;
import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;

/**
 * Estimates what the deletion of files would free, if they share blocks with each other and with files that stay. It reads no
 * content. Name all files that stay first, and then the others in the reverse order of their deletion.
 */
public final class FreedSpace {
    private static final int BLOCK_BYTES = 4096;

    private final BlockSet kept = new BlockSet();
    private final BlockSet counted = new BlockSet();
    private long freedBytes;

    /** Notes a file that stays. */
    public void keep(Path file) throws IOException {
        try (SparseFile open = SparseFile.read(file)) {
            // A file system that does not tell where files lie is taken to share nothing.
            var _ = open.visitExtents((address, bytes, isShared) -> {
                if (isShared) {
                    var _ = kept.add(address, bytes);
                }
            });
        }
    }

    /** Returns the bytes that this file frees. A shared block counts for the file that is deleted last. */
    public long delete(Path file) throws IOException {
        freedBytes = 0;
        try (SparseFile open = SparseFile.read(file)) {
            return open.visitExtents(this::count) ? freedBytes : CopyPrograms.usedBytes(file);
        }
    }

    /** Btrfs frees an extent only as a whole, so one counts only if no part of it stays. */
    private void count(long address, long bytes, boolean isShared) {
        if (!isShared) {
            freedBytes += bytes;
        } else if (!kept.overlaps(address, bytes)) {
            freedBytes += counted.add(address, bytes);
        }
    }

    /** Blocks of a device, in pages, because the addresses of Btrfs have large gaps. A TiB of data takes 32 MiB. */
    private static final class BlockSet {
        private static final int PAGE_BLOCKS = 1 << 15;

        private final Map<Long, BitSet> pages = new HashMap<>();

        /** Returns the bytes that were not in the set. */
        long add(long address, long bytes) {
            long added = 0;
            for (long block = address / BLOCK_BYTES; block * BLOCK_BYTES < address + bytes; block++) {
                if (!contains(block)) {
                    pages.computeIfAbsent(block / PAGE_BLOCKS, _ -> new BitSet())
                            .set((int) (block % PAGE_BLOCKS));
                    added += BLOCK_BYTES;
                }
            }
            return added;
        }

        boolean overlaps(long address, long bytes) {
            for (long block = address / BLOCK_BYTES; block * BLOCK_BYTES < address + bytes; block++) {
                if (contains(block)) {
                    return true;
                }
            }
            return false;
        }

        private boolean contains(long block) {
            BitSet page = pages.get(block / PAGE_BLOCKS);
            return page != null && page.get((int) (block % PAGE_BLOCKS));
        }
    }
}
