package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.apicommands.advice.HeapOptions.Change;
import dev.troupe.apicommands.advice.HeapOptions.Place;
import dev.troupe.protocol.usage.JavaOptions;
import dev.troupe.protocol.usage.JavaOptions.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Changes the heap size of a container's JVM, in such a way that the JVM still starts (ADR 135). */
final class HeapEditor {
    /** Elasticsearch ignores {@link JavaOptions#OVERRIDES}, and takes its last options from this variable. */
    private static final String OF_ELASTICSEARCH = "ES_JAVA_OPTS";

    /** Before Java 13 there is no soft maximum, and its option would end the JVM. */
    private static final String IGNORE_UNKNOWN = "-XX:+IgnoreUnrecognizedVMOptions";

    /** A survivor space may not count as committed. */
    private static final double ALL_COMMITTED = 0.85;

    /** By default, the young generation is a third of the heap. */
    private static final int YOUNG_PART = 3;

    /** For the collector's tables, and for a head room that the template does not show. */
    private static final int DEFAULT_HEAD_ROOM_PERCENT = 10;

    sealed interface Edit {}

    /** The fields of the container's patch; none if the template has that heap. */
    record Fields(ObjectNode patch) implements Edit {}

    /** @param reason a clause for the user */
    record Unsafe(String reason) implements Edit {}

    private final ObservedJvm jvm;
    private final HeapOptions template;
    private final String variable;
    private final boolean hasEnvFrom;

    /** The {@code -Xmx} options in the template that have the same value as the running JVM's. */
    private final List<Place> diagnosed;

    HeapEditor(JsonNode container, ObservedJvm jvm) {
        this.jvm = jvm;
        this.template = new HeapOptions(container);
        this.hasEnvFrom = !container.path("envFrom").isEmpty();
        boolean isElasticsearch = template.variable(OF_ELASTICSEARCH).isPresent()
                || Json.text(container, "image").matches("(.*/)?elasticsearch([:@].*)?");
        this.variable = isElasticsearch ? OF_ELASTICSEARCH : JavaOptions.OVERRIDES;
        this.diagnosed = template.maxima().stream()
                .filter(place -> place.bytes() == jvm.option())
                .toList();
    }

    /**
     * A warning if the JVM's heap differs from the one in the environment variable that should override all other
     * options.
     */
    Optional<String> ignoredVariable() {
        return Stream.of(variable, JavaOptions.OVERRIDES)
                .filter(this::isIgnored)
                .findFirst()
                .map(name -> "Its JVM runs with a heap of " + HeapRecommendation.size(jvm.heap())
                        + ", and not with the one that " + name
                        + " asks for. Something in the container removes or overrides that variable.");
    }

    private boolean isIgnored(String name) {
        List<Place> asked = template.maxima().stream()
                .filter(place -> place.group().equals(name))
                .toList();
        return jvm.isRead() && !asked.isEmpty() && asked.getLast().bytes() != jvm.option();
    }

    /** Whether the template has an {@code -Xmx}, which a higher limit would not change. */
    boolean showsAnyHeap() {
        return !template.maxima().isEmpty() || !template.lookalikeMaxima().isEmpty();
    }

    /**
     * How much the memory limit must rise if the heap grows by this many bytes. Paketo's head room is a percentage of
     * the limit.
     */
    long roomFor(long growth) {
        int percent = Stream.of("BPL_JVM_HEAD_ROOM", "BPL_JVM_HEADROOM")
                .flatMap(name -> template.variable(name).stream())
                .map(each -> Json.text(each, "value"))
                .filter(value -> value.matches("\\d{1,2}"))
                .mapToInt(Integer::parseInt)
                .reduce(DEFAULT_HEAD_ROOM_PERCENT, Math::max);
        return Math.ceilDiv(growth * 100, 100 - percent);
    }

    /**
     * The edit that sets the maximum heap. Setting the current size pins it: without {@code -Xmx} in the template, a
     * heap may grow with the limit.
     */
    Edit set(long heap) {
        if (heap == jvm.heap() && !diagnosed.isEmpty()) {
            return new Fields(Json.object());
        }
        boolean mayBeOfChild = jvm.hasOthers() && template.lookalikeMaxima().contains(jvm.option());
        if (diagnosed.size() > 1 || (diagnosed.size() == 1 && mayBeOfChild)) {
            return new Unsafe(
                    "several places in the template have this heap, and it is not known which one its JVM reads");
        }
        return diagnosed.isEmpty() ? override(heap) : replace(diagnosed.getFirst(), heap);
    }

    /** The options that give the JVM this heap if they come after all others. */
    List<String> lastOptions(long heap) {
        List<String> options = new ArrayList<>();
        boolean mustOverride = heap < jvm.heap() && !hiddenSizesFit(heap, List.of());
        if (mustOverride || jvm.heap() == 0 || mayStartWithAll()) {
            options.add(Kind.INITIAL.option(heap));
        }
        options.add(Kind.MAXIMUM.option(heap));
        template.dependents().stream()
                .filter(place -> place.kind() == Kind.YOUNG)
                .flatMap(place -> follow(place, heap).stream())
                .forEach(options::add);
        if (mustOverride) {
            options.addAll(softMaximum(heap));
        }
        return options;
    }

    private Edit override(long heap) {
        if (isIgnored(variable)) {
            return new Unsafe("its JVM does not obey " + variable);
        }
        if (template.variable(variable).filter(each -> each.has("valueFrom")).isPresent()) {
            return new Unsafe("the value of " + variable + " is not in the template");
        }
        if (hasEnvFrom && template.variable(variable).isEmpty()) {
            return new Unsafe("envFrom may set " + variable + ", whose other options a patch would drop");
        }
        if (jvm.hasOthers() && variable.equals(JavaOptions.OVERRIDES)) {
            return new Unsafe("it runs several JVMs, and " + variable + " would change all of them");
        }
        boolean showsAnotherHeap =
                template.maxima().stream().anyMatch(place -> !place.group().equals(JavaOptions.OVERRIDES));
        if (showsAnotherHeap
                || !template.lookalikeMaxima().isEmpty()
                || template.launches().areSeveral()) {
            return new Unsafe(
                    "the template does not show its JVM's heap, and " + variable + " could change other JVMs too");
        }
        return new Fields(template.append(variable, lastOptions(heap)));
    }

    private Edit replace(Place maximum, long heap) {
        if (isShared(maximum)) {
            return new Unsafe("it runs several JVMs, and " + maximum.group() + " would change all of them");
        }
        List<Place> dependents = dependentsOf(maximum);
        List<Change> changes = new ArrayList<>();
        dependents.forEach(place ->
                follow(place, heap).ifPresent(option -> changes.add(new Change(place, List.of(option)))));
        boolean shrinks = heap < jvm.heap();
        boolean mustOverride = shrinks && !hiddenSizesFit(heap, dependents);
        boolean isInCommand = maximum.field().equals("command") && JvmLaunches.isCommandLine(maximum.group());
        if (mustOverride && !isInCommand && !maximum.group().equals(variable)) {
            return new Unsafe("its JVM may have a larger -Xms or -XX:SoftMaxHeapSize that the template does not show");
        }
        // The JVM may get it through another variable, after the patched options.
        if (mustOverride && template.hasLookalikeFloor(heap, jvm.option())) {
            return new Unsafe("the template has a larger -Xms or -XX:SoftMaxHeapSize, which its JVM may get");
        }
        boolean showsInitial = dependents.stream().anyMatch(place -> place.kind() == Kind.INITIAL);
        List<String> options = new ArrayList<>();
        if (!showsInitial && (shrinks ? mustOverride : mayStartWithAll())) {
            options.add(Kind.INITIAL.option(heap));
        }
        options.add(Kind.MAXIMUM.option(heap));
        if (mustOverride && dependents.stream().noneMatch(place -> place.kind() == Kind.SOFT_MAXIMUM)) {
            options.addAll(softMaximum(heap));
        }
        if (options.size() > 1 && !template.takesMoreOptions(maximum)) {
            return new Unsafe(
                    "other options must change with -Xmx, and its place in the template has no room for them");
        }
        changes.add(new Change(maximum, options));
        return new Fields(template.patch(changes));
    }

    private boolean isShared(Place place) {
        return template.launches().reachesSeveral(place.group(), jvm.hasOthers());
    }

    /** The other sizes that the JVM with this {@code -Xmx} has got, and no other JVM. The samples may show that it lacks one. */
    private List<Place> dependentsOf(Place maximum) {
        Set<String> groups = template.launches().readWith(maximum.group());
        long largestFloor = jvm.floor() > 0 ? jvm.floor() : jvm.option();
        return template.dependents().stream()
                .filter(place -> groups.contains(place.group()) && !isShared(place))
                .filter(place -> !place.kind().isFloor() || place.bytes() <= largestFloor)
                .toList();
    }

    /**
     * Whether this heap is known to be large enough for the JVM's size options that the template does not show, such as
     * those of the image or a ConfigMap.
     */
    private boolean hiddenSizesFit(long heap, List<Place> shown) {
        long hidden = jvm.floor()
                - shown.stream()
                        .filter(place -> place.kind().isFloor())
                        .mapToLong(Place::bytes)
                        .sum();
        return jvm.floor() > 0 && hidden >= 0 && hidden <= heap;
    }

    private static List<String> softMaximum(long heap) {
        return List.of(IGNORE_UNKNOWN, Kind.SOFT_MAXIMUM.option(heap));
    }

    /** Whether {@code -Xms} may equal {@code -Xmx}, as Elasticsearch demands. */
    private boolean mayStartWithAll() {
        return jvm.option() > 0 && (jvm.leastCommitted() == 0 || jvm.leastCommitted() >= jvm.heap() * ALL_COMMITTED);
    }

    /** The new form of an option that depends on the heap; empty if it stays. */
    private Optional<String> follow(Place place, long heap) {
        if (place.kind() == Kind.YOUNG) {
            boolean isTooLarge = heap < jvm.heap() && place.bytes() > heap / YOUNG_PART;
            return isTooLarge ? Optional.of(place.size().with(heap / YOUNG_PART)) : Optional.empty();
        }
        boolean follows = place.bytes() == jvm.option() || place.bytes() > heap;
        return follows ? Optional.of(place.size().with(heap)) : Optional.empty();
    }
}
