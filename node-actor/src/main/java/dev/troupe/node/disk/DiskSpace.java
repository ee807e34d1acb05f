package dev.troupe.node.disk;

/**
 * The size and the free space of a file system.
 *
 * @param availableBytes the bytes that are free for users other than root
 * @param inodes the number of inodes, or 0 where the file system does not count them
 */
public record DiskSpace(long bytes, long availableBytes, long inodes, long freeInodes) {

    public DiskSpace {
        // Some file systems report more free space than their size.
        availableBytes = Math.min(availableBytes, bytes);
        freeInodes = Math.min(freeInodes, inodes);
    }
}
