package dev.troupe.schemagenerator;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Information about Kubernetes' Go types that neither protobuf nor OpenAPI contains: which optional scalars are
 * pointers (a pointer to false is written to JSON, a plain false is not), and the names of scalar types, which error
 * messages contain.
 */
final class GoFacts {
    private static final String RESOURCE = "dev/troupe/schemagenerator/go-facts.txt";

    private final Set<String> classifiedGroups = new HashSet<>();
    private final Set<String> pointers = new HashSet<>();
    private final Set<String> structs = new HashSet<>();
    private final Map<String, List<String>> enumValues = new HashMap<>();
    private final Map<String, String> typeNames = new HashMap<>();

    static GoFacts read() {
        String text = PublishedFields.read(RESOURCE);
        if (text == null) {
            throw new IllegalStateException("missing: " + RESOURCE);
        }
        GoFacts facts = new GoFacts();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(facts::take);
        return facts;
    }

    /** Parses one line; the comment at the start of the resource describes the formats. */
    private void take(String line) {
        String[] words = line.strip().split("\\s+", -1);
        for (int i = 2; i < words.length; i++) {
            switch (words[0]) {
                case "classified" -> classifiedGroups.add(words[i]);
                case "pointer" -> pointers.add(words[1] + "." + words[i]);
                case "struct" -> structs.add(words[1] + "." + words[i]);
                case "enum" ->
                    enumValues
                            .computeIfAbsent(words[1], name -> new ArrayList<>())
                            .add(words[i].replace("\"", ""));
                case "type" -> typeNames.put(words[i], words[1]);
                default -> throw new IllegalStateException("unknown word: " + line);
            }
        }
    }

    boolean isPointer(TypeName type, String field) {
        return !classifiedGroups.contains(type.group()) || pointers.contains(type.simple() + "." + field);
    }

    /** Whether an optional struct is no pointer, so that an empty one means nothing. */
    boolean isPlainStruct(TypeName type, String field) {
        return structs.contains(type.simple() + "." + field);
    }

    /** The Go name of a scalar field's type, null where it is a plain {@code string} or {@code int32}. */
    @Nullable
    String typeName(TypeName type, String field) {
        return typeNames.get(type.simple() + "." + field);
    }

    /** All fields with information, as {@code Type.field}. */
    Set<String> fields() {
        Set<String> all = new TreeSet<>(pointers);
        all.addAll(structs);
        all.addAll(typeNames.keySet());
        return all;
    }

    /** The values of a named scalar type, empty if any text is valid. */
    List<String> enumValues(String goType) {
        return enumValues.getOrDefault(goType, List.of());
    }
}
