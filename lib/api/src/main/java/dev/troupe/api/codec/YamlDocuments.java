package dev.troupe.api.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.troupe.api.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Converts files in YAML or JSON to trees, with the rules for request bodies: aliases and merge keys stand for their values,
 * within limits. {@link TextFile} describes the encodings.
 */
public final class YamlDocuments {
    /** How Go's messages begin. Their lines are sometimes one too low. */
    private static final Pattern GO_PREFIX = Pattern.compile("^(yaml: )?(line \\d+: )?");

    private YamlDocuments() {}

    /**
     * Reads all documents of a manifest file. Empty ones are null nodes.
     *
     * @throws IllegalArgumentException if one is not valid or has a key twice, as {@code document 2: yaml: line 9: did
     *     not find expected key}
     */
    public static List<JsonNode> read(byte[] content) {
        List<JsonNode> documents = new ArrayList<>();
        try {
            collect(TextFile.decode(content), true, documents);
        } catch (DecodingException e) {
            throw new IllegalArgumentException("document " + (documents.size() + 1) + ": yaml: " + cause(e), e);
        }
        return documents;
    }

    /**
     * Reads a file with one document; empty ones do not count. {@code y} and {@code n} are texts here, since they can be names.
     *
     * @return a missing node if there is none
     * @throws IllegalArgumentException as {@code line 9: did not find expected key}
     */
    public static JsonNode one(byte[] content) {
        return first(TextFile.decode(content), problem -> {
            throw new IllegalArgumentException(problem);
        });
    }

    /**
     * As {@link #one}, but accepts flaws that leave the first document as it is: further documents, and bytes in comments
     * that are no characters.
     */
    public static JsonNode one(byte[] content, Consumer<String> warnings) {
        List<String> flaws = new ArrayList<>();
        JsonNode document = first(TextFile.decode(content, flaws::add), warnings);
        if (!flaws.isEmpty() && document.toString().indexOf('\ufffd') >= 0) {
            throw new IllegalArgumentException(flaws.getFirst());
        }
        flaws.forEach(warnings);
        return document;
    }

    /** The first document of a request's body; empty if the API server refuses it. */
    public static Optional<JsonNode> ofRequest(byte[] body) {
        try {
            return Optional.of(YamlTree.read(body).root());
        } catch (DecodingException refused) {
            return Optional.empty();
        }
    }

    private static JsonNode first(String text, Consumer<String> several) {
        List<JsonNode> documents = new ArrayList<>();
        try {
            collect(text, false, documents);
        } catch (DecodingException e) {
            throw new IllegalArgumentException(cause(e), e);
        }
        documents.removeIf(JsonNode::isNull);
        if (documents.size() > 1) {
            several.accept("the file must contain one document, not " + documents.size());
        }
        return documents.isEmpty() ? MissingNode.getInstance() : documents.getFirst();
    }

    private static void collect(String text, boolean lettersAreFlags, List<JsonNode> documents)
            throws DecodingException {
        // YAML forbids to indent with tabs. In valid JSON no tab is a part of a value.
        boolean json = text.stripLeading().startsWith("{")
                && text.indexOf('\t') >= 0
                && JsonSyntax.explain(text.getBytes(StandardCharsets.UTF_8)) == null;
        YamlTree.readAll(json ? text.replace('\t', ' ') : text, lettersAreFlags, document -> {
            if (!document.duplicates().isEmpty()) {
                throw new DecodingException(document.duplicates().getFirst(), DecodingException.IN_MESSAGE);
            }
            documents.add(document.root());
        });
    }

    private static String cause(DecodingException e) {
        if (e.line() == DecodingException.IN_MESSAGE) {
            return e.text();
        }
        String cause = GO_PREFIX.matcher(e.text()).replaceFirst("");
        return (e.line() == 0 ? "" : "line " + e.line() + ": ")
                + (cause.endsWith(YamlTree.TOO_DEEP)
                        ? "nested deeper than " + Json.MAX_NESTING_DEPTH + " levels"
                        : cause);
    }
}
