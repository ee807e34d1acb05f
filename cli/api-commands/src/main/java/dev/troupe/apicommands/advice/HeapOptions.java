package dev.troupe.apicommands.advice;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.usage.JavaOptions;
import dev.troupe.protocol.usage.JavaOptions.Kind;
import dev.troupe.protocol.usage.JavaOptions.Size;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds the JVM's heap options, such as {@code -Xmx}, in a container's command, arguments and environment, and builds
 * the patch fields that change them.
 */
final class HeapOptions {
    private static final List<String> LISTS = List.of("command", "args");

    /**
     * An option, and where it is.
     *
     * @param field {@code command}, {@code args} or {@code env}
     * @param index of the argument or the variable
     * @param group see {@link JvmLaunches}
     */
    record Place(String field, int index, String group, Size size) {
        Kind kind() {
            return size.kind();
        }

        long bytes() {
            return size.bytes();
        }
    }

    /** The options that take a place. */
    record Change(Place place, List<String> options) {}

    private final JsonNode container;
    private final JvmLaunches launches;
    private final List<Place> places = new ArrayList<>();

    /** What only looks like an option of a JVM in this container, such as an argument of its program. It is never changed. */
    private final List<Size> lookalikes = new ArrayList<>();

    HeapOptions(JsonNode container) {
        this.container = container;
        this.launches = new JvmLaunches(container);
        for (String field : List.of("command", "args", "env")) {
            for (int i = 0; i < container.path(field).size(); i++) {
                addSizes(field, i);
            }
        }
    }

    private void addSizes(String field, int index) {
        String text = text(field, index);
        for (Size size : JavaOptions.sizesIn(text)) {
            ShellWord word = new ShellWord(field, index, size.start(), text.substring(size.start(), size.end()));
            launches.groupOf(word)
                    .ifPresentOrElse(
                            group -> places.add(new Place(field, index, group, size)), () -> lookalikes.add(size));
        }
    }

    private String text(String field, int index) {
        JsonNode item = container.path(field).path(index);
        return field.equals("env") ? Json.text(item, "value") : item.asText();
    }

    /** Each {@code -Xmx}. */
    List<Place> maxima() {
        return places.stream().filter(place -> place.kind() == Kind.MAXIMUM).toList();
    }

    /** The sizes of each {@code -Xmx} that is no option of a JVM here, though a program may pass it on to one. */
    List<Long> lookalikeMaxima() {
        return lookalikes.stream()
                .filter(size -> size.kind() == Kind.MAXIMUM)
                .map(Size::bytes)
                .toList();
    }

    /** Whether something that looks like {@code -Xms} or a soft maximum is above the first size, and not above the second. */
    boolean hasLookalikeFloor(long above, long upTo) {
        return lookalikes.stream()
                .anyMatch(size -> size.kind().isFloor() && size.bytes() > above && size.bytes() <= upTo);
    }

    JvmLaunches launches() {
        return launches;
    }

    /** The options other than {@code -Xmx}. */
    List<Place> dependents() {
        return places.stream().filter(place -> place.kind() != Kind.MAXIMUM).toList();
    }

    Optional<JsonNode> variable(String name) {
        return container
                .path("env")
                .valueStream()
                .filter(each -> Json.text(each, "name").equals(name))
                .findFirst();
    }

    /** False if the option is part of another word, or of a variable that becomes one argument. */
    boolean takesMoreOptions(Place place) {
        String text = text(place.field(), place.index());
        int start = place.size().start();
        boolean isWord = start == 0 || Character.isWhitespace(text.charAt(start - 1));
        List<String> asOneWord = Stream.of("$(%s)", "\"$%s\"", "\"${%s}\"")
                .map(form -> form.replace("%s", place.group()))
                .toList();
        return isWord
                && LISTS.stream()
                        .flatMap(field -> container.path(field).valueStream())
                        .map(JsonNode::asText)
                        .noneMatch(argument -> argument.equals(asOneWord.getFirst())
                                || asOneWord.stream().skip(1).anyMatch(argument::contains));
    }

    /** A patch replaces a list of arguments whole, and merges variables by their names. */
    ObjectNode patch(List<Change> changes) {
        ObjectNode patch = Json.object();
        for (String field : LISTS) {
            ArrayNode words = Json.array();
            for (int i = 0; i < container.path(field).size(); i++) {
                String changed = changed(field, i, changes);
                boolean isOneOption = text(field, i).matches("-X\\S+");
                (isOneOption ? List.of(changed.split(" ", -1)) : List.of(changed)).forEach(words::add);
            }
            if (!words.isEmpty() && !words.equals(container.path(field))) {
                patch.set(field, words);
            }
        }
        for (int i = 0; i < container.path("env").size(); i++) {
            String changed = changed("env", i, changes);
            if (!changed.equals(text("env", i))) {
                putVariable(patch, Json.text(container.path("env").path(i), "name"), changed);
            }
        }
        return patch;
    }

    /** The patch that puts options at the end of a variable. */
    ObjectNode append(String name, List<String> options) {
        String present = variable(name).map(each -> Json.text(each, "value")).orElse("");
        ObjectNode patch = Json.object();
        putVariable(patch, name, (present + ' ' + String.join(" ", options)).strip());
        return patch;
    }

    private static void putVariable(ObjectNode patch, String name, String value) {
        patch.withArray("env").addObject().put("name", name).put("value", value);
    }

    private String changed(String field, int index, List<Change> changes) {
        StringBuilder text = new StringBuilder(text(field, index));
        for (Place place : places.reversed()) {
            for (Change change : changes) {
                if (change.place().equals(place) && place.field().equals(field) && place.index() == index) {
                    text.replace(place.size().start(), place.size().end(), String.join(" ", change.options()));
                }
            }
        }
        return text.toString();
    }
}
