package dev.troupe.storage.copies;

import static dev.troupe.protocol.volume.copy.VolumeBlocks.BLOCK_BYTES;

import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.host.file.FileTrees;
import dev.troupe.protocol.volume.copy.VolumeCopy;
import dev.troupe.protocol.volume.copy.VolumeExchange;
import dev.troupe.protocol.volume.copy.VolumeForm;
import dev.troupe.storage.VolumeContents;
import dev.troupe.storage.adapter.CopyPrograms;
import dev.troupe.storage.adapter.SparseFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.BitSet;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers the nodes that copy from this one. Each gets only what its VolumeCopy names, which nodes cannot write. */
final class CopySender implements VolumeExchange {
    private static final Logger LOG = LoggerFactory.getLogger(CopySender.class);

    /** A request does not wait longer for a snapshot, so that the receiver can tell a slow node from a dead one. */
    private static final long OFFER_SECONDS = 10;

    /** For so long after its offer, or after its last check, a transfer is not checked with the API. */
    private static final Duration TRUST = Duration.ofSeconds(10);

    private record Transfer(
            Wire.Question question, VolumeCopy copy, Instant checked, CompletableFuture<byte[]> offer) {}

    private final NodeCopies.Parts node;
    private final CopyFiles files;
    private final InstantCopies snapshots;
    private final Map<String, Transfer> transfers = new ConcurrentHashMap<>();

    CopySender(NodeCopies.Parts node, CopyFiles files, InstantCopies snapshots) {
        this.node = node;
        this.files = files;
        this.snapshots = snapshots;
    }

    @Override
    public CompletionStage<byte[]> call(String caller, String name, byte[] request) {
        ByteBuffer in = ByteBuffer.wrap(request);
        return blocking(() -> switch (in.get()) {
                    case Wire.OFFER -> offer(allowed(caller, name), Wire.Question.of(in));
                    case Wire.BLOCKS -> CompletableFuture.completedFuture(blocks(recentlyAllowed(caller, name), in));
                    default -> throw ApiException.badRequest("this request for a volume is unknown");
                })
                .thenCompose(answer -> answer);
    }

    private interface Work<T> {
        T get() throws IOException;
    }

    private <T> CompletableFuture<T> blocking(Work<T> work) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return work.get();
                    } catch (IOException e) {
                        throw ApiException.unavailable(Failures.text(e), 1);
                    } catch (BufferUnderflowException e) {
                        throw ApiException.badRequest("this request for a volume is too short");
                    }
                },
                node.threads());
    }

    private VolumeCopy allowed(String caller, String name) {
        return current(name)
                .filter(copy -> copy.node().equals(caller))
                .orElseThrow(() -> ApiException.forbidden(
                        VolumeCopy.key(name), "it does not let " + caller + " copy from " + node.name()));
    }

    /** The order as the API has it now, if it reads from this node. */
    private Optional<VolumeCopy> current(String name) {
        try {
            return Optional.of(new VolumeCopy(node.objects()
                            .get(VolumeCopy.key(name))
                            .toCompletableFuture()
                            .join()
                            .view()))
                    .filter(copy -> copy.sourceNode().equals(node.name())
                            && !copy.isToBeDiscarded()
                            && copy.phase() != VolumeCopy.Phase.INSTALLED);
        } catch (CompletionException e) {
            if (Failures.cause(e) instanceof ApiException refusal && (refusal.code() == 403 || refusal.code() == 404)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    private VolumeCopy recentlyAllowed(String caller, String name) {
        Transfer known = transfers.get(name);
        Instant now = node.clock().instant();
        if (known != null
                && known.copy().node().equals(caller)
                && now.isBefore(known.checked().plus(TRUST))) {
            return known.copy();
        }
        VolumeCopy copy = allowed(caller, name);
        transfers.computeIfPresent(name, (_, last) -> new Transfer(last.question(), copy, now, last.offer()));
        return copy;
    }

    /** Only one offer is made at a time for a copy. */
    private CompletableFuture<byte[]> offer(VolumeCopy copy, Wire.Question question) {
        Transfer transfer = transfers.compute(
                copy.name(),
                (_, last) -> last != null
                                && (last.question().equals(question)
                                        || !last.offer().isDone())
                        ? last
                        : new Transfer(
                                question,
                                copy,
                                node.clock().instant(),
                                blocking(() -> prepare(copy, question).bytes())));
        CompletableFuture<byte[]> answer = transfer.question().equals(question)
                ? transfer.offer().copy()
                : transfer.offer().handle((_, _) -> new byte[0]);
        return answer.completeOnTimeout(new byte[0], OFFER_SECONDS, TimeUnit.SECONDS);
    }

    private Wire.Offer prepare(VolumeCopy copy, Wire.Question question) throws IOException {
        if (!copy.sourceCopy().isEmpty()) {
            Path file = snapshot(copy);
            return whole(CopyFiles.version(file), file);
        }
        VolumeContents volumes = node.volumes();
        if (question.isLast()) {
            try (CopyPrograms.Hold _ = volumes.hold(copy.sourceVolume())) {
                volumes.requireClosed(copy.sourceVolume(), copy.form());
            }
        }
        if (copy.purpose() == VolumeCopy.Purpose.MOVE && copy.form() != VolumeForm.DIRECTORY) {
            // A move needs no room on the node that it leaves.
            if (!volumes.isPooled(copy.sourceVolume()) || !node.pool().hasRoom(0)) {
                return whole(CopyFolder.INCONSISTENT, volumes.require(copy.sourceVolume(), copy.form()));
            }
        }
        CopyFolder folder = files.outgoing(copy.name());
        long version = snapshots.take(copy, folder, folder.newest().map(folder::file));
        folder.complete(version, question.base());
        Path base = folder.file(question.base());
        if (Files.exists(base) && version != question.base()) {
            try (SparseFile now = SparseFile.read(folder.file(version));
                    SparseFile before = SparseFile.read(base)) {
                Optional<BitSet> changed = now.changedSince(before);
                if (changed.isPresent()) {
                    return new Wire.Offer(version, now.length(), true, changed.get());
                }
            }
        }
        return whole(version, folder.file(version));
    }

    private Path snapshot(VolumeCopy copy) throws IOException {
        return files.file(copy.sourceCopy())
                .orElseThrow(() -> new IOException("the node does not have the copy " + copy.sourceCopy()));
    }

    private static Wire.Offer whole(long version, Path file) throws IOException {
        try (SparseFile open = SparseFile.read(file)) {
            return new Wire.Offer(version, open.length(), false, open.data());
        }
    }

    private byte[] blocks(VolumeCopy copy, ByteBuffer request) throws IOException {
        long version = request.getLong();
        int count = request.remaining() / (Integer.BYTES + Long.BYTES);
        if (count > Wire.BLOCKS_AT_ONCE) {
            throw ApiException.tooLarge("a request may name " + Wire.BLOCKS_AT_ONCE + " blocks");
        }
        Path path = !copy.sourceCopy().isEmpty()
                ? snapshot(copy)
                : version == CopyFolder.INCONSISTENT
                        ? node.volumes().require(copy.sourceVolume(), copy.form())
                        : files.outgoing(copy.name()).file(version);
        ByteArrayOutputStream answer = new ByteArrayOutputStream();
        byte[] block = new byte[BLOCK_BYTES];
        try (SparseFile file = SparseFile.read(path)) {
            for (int i = 0; i < count; i++) {
                file.get(request.getInt(), block);
                long checksum = Blocks.checksum(block);
                if (checksum == request.getLong()) {
                    answer.write(Wire.SAME);
                } else if (SparseFile.isZero(block)) {
                    answer.write(Wire.ZEROS);
                } else {
                    answer.write(Wire.DATA);
                    answer.writeBytes(
                            ByteBuffer.allocate(Long.BYTES).putLong(checksum).array());
                    answer.writeBytes(block);
                }
            }
        }
        return answer.toByteArray();
    }

    /** Only standby copies and moves ask again for what has changed. */
    private boolean isNeeded(String name, boolean isBeingRead) {
        return current(name)
                .filter(copy -> isBeingRead
                        || copy.purpose() == VolumeCopy.Purpose.STANDBY
                        || copy.purpose() == VolumeCopy.Purpose.MOVE)
                .isPresent();
    }

    /** Deletes the versions that nobody will read, and all of them if the disk is nearly full. Blocks. */
    void tidy() throws IOException {
        Instant old = node.clock().instant().minus(TRUST.multipliedBy(6));
        transfers
                .values()
                .removeIf(transfer ->
                        transfer.offer().isDone() && transfer.checked().isBefore(old));
        for (Path folder : files.allOutgoing()) {
            String name = String.valueOf(folder.getFileName());
            Transfer transfer = transfers.get(name);
            boolean isFull = !node.pool().hasRoom(0);
            if ((transfer == null || transfer.offer().isDone()) && (isFull || !isNeeded(name, transfer != null))) {
                LOG.info(
                        "deleting what was kept for the next transfer of {}{}",
                        name,
                        isFull ? ": the disk is nearly full" : "");
                FileTrees.delete(folder);
            }
        }
    }
}
