package dev.troupe.storage.copies;

import static dev.troupe.protocol.volume.copy.VolumeBlocks.BLOCK_BYTES;

import dev.troupe.api.Failures;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeExchange;
import dev.troupe.storage.adapter.CopyPrograms;
import dev.troupe.storage.adapter.SparseFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Optional;
import java.util.PrimitiveIterator;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/** Gets the content for a copy from another node. A transfer that is cut leaves its draft, and the next one gets only the rest. */
final class CopyReceiver {
    private static final long LOOK_MILLIS = 200;

    /** Follows a transfer. */
    interface Progress {
        void at(long copiedBytes, long totalBytes);

        /** @throws IOException if the order has changed */
        void check() throws IOException;
    }

    private final NodeCopies.Parts node;

    /** When the bytes that this node has received so far have had their time. */
    private final AtomicLong paidUntil = new AtomicLong(System.nanoTime());

    CopyReceiver(NodeCopies.Parts node) {
        this.node = node;
    }

    /**
     * Gives the folder a new version. Its last one stays until then, unless it is that of a move.
     *
     * @param earlier a file with similar content, for a folder that has none
     */
    void receive(VolumeCopy copy, CopyFolder folder, Optional<Path> earlier, Progress progress) throws IOException {
        Path draft = folder.draft();
        Optional<Long> own = folder.newest();
        // A draft that is left may differ from the last version anywhere.
        long base = Files.exists(draft) ? Wire.NO_BASE : own.orElse(Wire.NO_BASE);
        boolean isLast = copy.install() == VolumeCopy.Install.LATEST;
        byte[] question = new Wire.Question(ThreadLocalRandom.current().nextLong(), base, isLast).bytes();
        byte[] answer;
        do {
            answer = ask(copy, question, progress);
        } while (answer.length == 0);
        Wire.Offer offer = Wire.Offer.of(answer);
        if (base != Wire.NO_BASE && copy.purpose() == VolumeCopy.Purpose.MOVE) {
            DurableFiles.move(folder.file(base), draft);
        } else if (base != Wire.NO_BASE) {
            Blocks.copy(folder.file(base), draft, node.pool());
        } else if (!Files.exists(draft) && earlier.isPresent()) {
            CopyPrograms.reflink(earlier.get(), draft);
        }
        try (SparseFile file = SparseFile.write(draft)) {
            file.setLength(offer.length());
            BitSet blocks = offer.blocks();
            if (!offer.isDelta()) {
                BitSet missing = (BitSet) blocks.clone();
                missing.andNot(file.data());
                node.pool().requireRoom((long) missing.cardinality() * BLOCK_BYTES);
                blocks.or(file.data());
            }
            fill(copy, offer, file, progress);
        }
        folder.complete(offer.version());
    }

    private void fill(VolumeCopy copy, Wire.Offer offer, SparseFile file, Progress progress) throws IOException {
        long total = (long) offer.blocks().cardinality() * BLOCK_BYTES;
        long done = 0;
        byte[] block = new byte[BLOCK_BYTES];
        PrimitiveIterator.OfInt rest = offer.blocks().stream().iterator();
        while (rest.hasNext()) {
            progress.at(done, total);
            List<Integer> indexes = new ArrayList<>();
            ByteBuffer request = ByteBuffer.allocate(VolumeExchange.MAX_REQUEST_BYTES)
                    .put(Wire.BLOCKS)
                    .putLong(offer.version());
            while (rest.hasNext() && indexes.size() < Wire.BLOCKS_AT_ONCE) {
                indexes.add(rest.nextInt());
                file.get(indexes.getLast(), block);
                request.putInt(indexes.getLast()).putLong(Blocks.checksum(block));
            }
            ByteBuffer answer =
                    ByteBuffer.wrap(ask(copy, Arrays.copyOf(request.array(), request.position()), progress));
            if (answer.remaining() > indexes.size()) {
                node.pool().requireRoom(answer.remaining());
            }
            for (int index : indexes) {
                write(answer, index, block, file);
            }
            done += (long) indexes.size() * BLOCK_BYTES;
            if (copy.install() != VolumeCopy.Install.LATEST) { // pods wait for the last transfer
                pay(answer.capacity());
            }
        }
        progress.at(done, total);
    }

    /** Reads back what it has written. */
    private static void write(ByteBuffer answer, int index, byte[] block, SparseFile file) throws IOException {
        byte kind = answer.get();
        if (kind == Wire.SAME) {
            return;
        }
        Arrays.fill(block, (byte) 0);
        long checksum = kind == Wire.ZEROS ? Blocks.checksum(block) : answer.getLong();
        if (kind != Wire.ZEROS) {
            answer.get(block);
        }
        file.put(index, block);
        file.get(index, block);
        if (Blocks.checksum(block) != checksum) {
            throw new IOException("block " + index + " of the copy differs from that of its source");
        }
    }

    private void pay(long bytes) {
        long cost = TimeUnit.SECONDS.toNanos(bytes) / node.bytesPerSecond();
        long now = System.nanoTime();
        // The time of the request itself counts too.
        long until = paidUntil.updateAndGet(paid -> now + Math.max(paid - now, -cost) + cost);
        LockSupport.parkNanos(until - now);
    }

    private byte[] ask(VolumeCopy copy, byte[] request, Progress progress) throws IOException {
        CompletableFuture<byte[]> answer =
                node.peers().call(copy.sourceNode(), copy.name(), request).toCompletableFuture();
        while (true) {
            progress.check();
            try {
                return answer.get(LOOK_MILLIS, TimeUnit.MILLISECONDS);
            } catch (TimeoutException notYet) {
                // The exchange has a time limit of its own.
            } catch (ExecutionException e) {
                throw new IOException("node " + copy.sourceNode() + ": " + Failures.text(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted while " + copy.sourceNode() + " was asked", e);
            }
        }
    }
}
