package dev.troupe.node.plan.image;

import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.port.ImageFacts;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Finds unused images and decides which of them to remove next. The runtime does not report when an image was pulled or
 * last used, so these times start when the agent first sees the image.
 */
public final class ImageGarbage {
    private final Instant begun;
    private final Map<String, Sighting> sightings;

    private ImageGarbage(Instant begun, Map<String, Sighting> sightings) {
        this.begun = begun;
        this.sightings = sightings;
    }

    /** The state before any image has been seen. */
    public static ImageGarbage begin(Instant now) {
        return new ImageGarbage(now, Map.of());
    }

    /**
     * When to remove images.
     *
     * @param highPercent usage of the file system from which on unused images are removed; 100 for never
     * @param lowPercent images are removed until the usage is below this
     * @param minimumAge younger images are kept
     * @param maximumAge images unused for longer are removed regardless of free space; zero for never
     */
    public record Policy(int highPercent, int lowPercent, Duration minimumAge, Duration maximumAge) {
        public Policy {
            if (lowPercent < 0 || highPercent > 100 || lowPercent > highPercent) {
                throw new IllegalArgumentException("image-gc-low-threshold-percent (" + lowPercent + ") must be at most"
                        + " image-gc-high-threshold-percent (" + highPercent + "), and both from 0 to 100");
            }
        }
    }

    private record Sighting(Instant first, @Nullable Instant lastUsed) {
        Instant lastNeeded() {
            return lastUsed == null ? first : lastUsed;
        }
    }

    /**
     * Records the present images.
     *
     * @param used names, ids or digests of the images that containers or pods refer to
     */
    public ImageGarbage seen(List<ImageFacts> images, Set<String> used, Instant now) {
        Map<String, Sighting> next = new HashMap<>();
        for (ImageFacts image : images) {
            Sighting before = sightings.get(image.id());
            Instant first = before == null ? now : before.first();
            @Nullable Instant lastUsed = before == null ? null : before.lastUsed();
            next.put(image.id(), new Sighting(first, image.isOneOf(used) ? now : lastUsed));
        }
        return new ImageGarbage(begun, next);
    }

    /** Whether the file system is so full that images must be removed. */
    public static boolean isFull(DiskSpace space, Policy policy) {
        return policy.highPercent() < 100 && usedPercent(space) >= policy.highPercent();
    }

    /** How many bytes must be freed to reach the low threshold; 0 or less if it is reached. */
    public static long bytesToFree(DiskSpace space, Policy policy) {
        return (long) (space.bytes() / 100.0 * (100 - policy.lowPercent())) - space.availableBytes();
    }

    /** How much of the file system is used. */
    public static int usedPercent(DiskSpace space) {
        return 100 - (int) (space.availableBytes() * 100.0 / Math.max(1, space.bytes()));
    }

    /** The next image to remove for space: the unused image that was not needed for the longest time. */
    public Optional<ImageFacts> next(List<ImageFacts> images, Set<String> used, Policy policy, Instant now) {
        List<ImageFacts> oldEnough = images.stream()
                .filter(image -> sightings.containsKey(image.id()))
                .filter(image -> !now.isBefore(sighting(image).first().plus(policy.minimumAge())))
                .toList();
        return nextOfAnyAge(oldEnough, used);
    }

    /** As {@link #next}, without the minimum age. */
    public Optional<ImageFacts> nextOfAnyAge(List<ImageFacts> images, Set<String> used) {
        return images.stream()
                .filter(image -> !image.pinned() && !image.isOneOf(used))
                .min(Comparator.comparing((ImageFacts image) -> sighting(image).lastNeeded())
                        .thenComparing(image -> sighting(image).first())
                        .thenComparing(ImageFacts::id));
    }

    /** The next image to remove because it was unused for too long. */
    public Optional<ImageFacts> nextOutdated(List<ImageFacts> images, Set<String> used, Policy policy, Instant now) {
        Duration maxAge = policy.maximumAge();
        // Uses before the start of this agent are unknown.
        if (maxAge.isZero() || !now.isAfter(begun.plus(maxAge))) {
            return Optional.empty();
        }
        return next(images, used, policy, now)
                .filter(image -> now.isAfter(sighting(image).lastNeeded().plus(maxAge)));
    }

    private Sighting sighting(ImageFacts image) {
        return sightings.getOrDefault(image.id(), new Sighting(begun, null));
    }
}
