package dev.troupe.api.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.troupe.api.Failures;
import dev.troupe.api.Json;
import dev.troupe.api.LoneSurrogates;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.events.AliasEvent;
import org.yaml.snakeyaml.events.Event;
import org.yaml.snakeyaml.events.MappingStartEvent;
import org.yaml.snakeyaml.events.NodeEvent;
import org.yaml.snakeyaml.events.ScalarEvent;
import org.yaml.snakeyaml.events.SequenceStartEvent;
import org.yaml.snakeyaml.parser.ParserImpl;

/** Converts the documents of a YAML text to JSON. Keys are sorted, as after Kubernetes' conversion. */
final class YamlTree {
    /** The maximum number of nodes that all aliases together may expand to. */
    private static final int MAX_ALIASED_NODES = 100_000;

    /** The same for the characters of their keys and texts: a few aliases of a long text are no nodes to speak of. */
    private static final int MAX_ALIASED_CHARS = 16 * 1024 * 1024;

    static final String TOO_DEEP = "exceeded max depth";

    private final ParserImpl events;
    private final Dialect dialect;
    private final Map<String, JsonNode> anchors = new HashMap<>();
    private final Map<String, Integer> anchorSizes = new HashMap<>();
    private final List<String> duplicates = new ArrayList<>();
    private final Set<String> rootDuplicates = new HashSet<>();
    private int nodes;
    private int keys;
    private boolean isRequest;
    private int aliasedNodes;
    private long aliasedChars;
    private int lastLine;

    private YamlTree(String text, Dialect dialect) throws DecodingException {
        this.dialect = dialect;
        LoaderOptions options = new LoaderOptions();
        options.setCodePointLimit(Integer.MAX_VALUE);
        events = new ParserImpl(new YamlSource(text), options);
    }

    /** What scalars without quotes mean. */
    enum Dialect {
        /** Numbers and flags as in YAML 1.1. */
        KUBERNETES,
        /** The same, but {@code y} and {@code n} are texts. */
        NAMES,
        /** As Go reads into a struct of strings: all but null is text, and a repeated section of the root adds to the first. */
        TEXTS
    }

    /**
     * A document.
     *
     * @param duplicates a message for each duplicate key of a mapping, as {@code line 3: key "a" already set in map}
     * @param twoObjects whether the root has both {@code kind} and {@code metadata} twice
     */
    record Document(JsonNode root, List<String> duplicates, boolean twoObjects) {}

    /** Receives a tree, or a document. */
    @FunctionalInterface
    interface Reader<T> {
        void accept(T source) throws DecodingException;
    }

    /**
     * Reads the only document of a request; without one, the root is missing. Empty documents do not count. Kubernetes ignores
     * all after the first, and so confirms a write of which it has dropped a part.
     */
    static Document read(byte[] body) throws DecodingException {
        List<Document> only = new ArrayList<>();
        parse(YamlText.of(body), Dialect.KUBERNETES, tree -> only.add(tree.onlyDocument()));
        return only.getFirst();
    }

    private Document onlyDocument() throws DecodingException {
        isRequest = true;
        Document document = document();
        while (document.root().isNull()) {
            events.getEvent();
            document = document();
        }
        while (events.checkEvent(Event.ID.DocumentEnd)) {
            events.getEvent();
            int line = events.peekEvent().getStartMark().getLine() + 1;
            JsonNode next = document().root();
            if (!next.isNull() && !next.isMissingNode()) {
                throw new DecodingException(
                        "yaml: line " + line + ": a second document begins, but a request has only one object", line);
            }
        }
        return document;
    }

    /** Passes on every document. */
    static void readAll(String text, Dialect dialect, Reader<Document> each) throws DecodingException {
        parse(text, dialect, tree -> {
            for (Document next = tree.document(); !next.root().isMissingNode(); next = tree.document()) {
                each.accept(next);
                tree.events.getEvent();
                tree.anchors.clear();
                tree.duplicates.clear();
                tree.rootDuplicates.clear();
            }
        });
    }

    private static void parse(String text, Dialect dialect, Reader<YamlTree> reader) throws DecodingException {
        YamlTree tree = new YamlTree(text, dialect);
        try {
            reader.accept(tree);
        } catch (DecodingException e) {
            throw e.line() == 0 ? new DecodingException(e.text(), tree.lastLine) : e;
        } catch (MarkedYAMLException e) {
            throw YamlErrors.explain(e, text);
        } catch (YAMLException e) {
            throw new DecodingException("yaml: " + Failures.text(e), tree.lastLine);
        } catch (IllegalArgumentException e) {
            // SnakeYAML does not check the number of digits in an escape, or whether they are a character.
            throw new DecodingException("yaml: found invalid Unicode character escape code", tree.lastLine);
        }
    }

    /** The next document, up to its end. */
    private Document document() throws DecodingException {
        if (events.checkEvent(Event.ID.StreamStart)) {
            events.getEvent();
        }
        if (events.checkEvent(Event.ID.StreamEnd)) {
            return new Document(MissingNode.getInstance(), List.of(), false);
        }
        events.getEvent();
        JsonNode root = node(0);
        if (!events.checkEvent(Event.ID.DocumentEnd)) {
            throw new DecodingException("yaml: did not find expected <document end>");
        }
        return new Document(root, List.copyOf(duplicates), rootDuplicates.containsAll(List.of("kind", "metadata")));
    }

    private JsonNode node(int depth) throws DecodingException {
        if (depth > Json.MAX_NESTING_DEPTH) {
            throw new DecodingException(TOO_DEEP);
        }
        nodes++;
        if (isRequest) {
            ValueCount.check(nodes - keys);
        }
        Event event = events.getEvent();
        lastLine = event.getStartMark().getLine() + 1;
        String anchor = event instanceof NodeEvent named ? named.getAnchor() : null;
        if (event instanceof AliasEvent) {
            JsonNode known = anchors.get(anchor);
            if (known == null) {
                throw new DecodingException("yaml: unknown anchor '" + anchor + "' referenced");
            }
            countAliased(anchorSizes.getOrDefault(anchor, 1));
            measureAliased(known, depth);
            return known.deepCopy();
        }
        int before = nodes;
        JsonNode node = switch (event) {
            case ScalarEvent scalar -> scalar(scalar);
            case MappingStartEvent start -> mapping(depth);
            case SequenceStartEvent start -> sequence(depth);
            default -> throw new DecodingException("yaml: did not find expected node content");
        };
        if (anchor != null) {
            anchors.put(anchor, node);
            anchorSizes.put(anchor, nodes - before + 1);
        }
        return node;
    }

    private void countAliased(int more) throws DecodingException {
        nodes += more;
        aliasedNodes += more;
        if (aliasedNodes > MAX_ALIASED_NODES) {
            throw new DecodingException("yaml: document contains excessive aliasing");
        }
    }

    private void measureAliased(JsonNode value, int depth) throws DecodingException {
        if (depth > Json.MAX_NESTING_DEPTH) {
            throw new DecodingException(TOO_DEEP);
        }
        aliasedChars += value.isTextual() ? value.textValue().length() : 0;
        value.fieldNames().forEachRemaining(key -> aliasedChars += key.length());
        if (aliasedChars > MAX_ALIASED_CHARS) {
            throw new DecodingException("yaml: document contains excessive aliasing");
        }
        for (JsonNode child : value) {
            measureAliased(child, depth + 1);
        }
    }

    private JsonNode scalar(ScalarEvent event) throws DecodingException {
        if (LoneSurrogates.in(event.getValue())) {
            int line = event.getStartMark().getLine() + 1;
            throw new DecodingException("yaml: line " + line + ": found invalid Unicode character escape code");
        }
        String tag = event.getTag();
        boolean plain = event.getScalarStyle() == ScalarStyle.PLAIN && (tag == null || !tag.endsWith(":str"));
        boolean letter =
                event.getValue().equalsIgnoreCase("y") || event.getValue().equalsIgnoreCase("n");
        boolean isText = switch (dialect) {
            case KUBERNETES -> false;
            case NAMES -> letter;
            case TEXTS -> !YamlScalars.isNull(event.getValue());
        };
        return plain && !isText ? YamlScalars.plain(event.getValue()) : TextNode.valueOf(event.getValue());
    }

    private ArrayNode sequence(int depth) throws DecodingException {
        ArrayNode array = Json.array();
        while (!events.checkEvent(Event.ID.SequenceEnd)) {
            array.add(node(depth + 1));
        }
        events.getEvent();
        return array;
    }

    private ObjectNode mapping(int depth) throws DecodingException {
        Map<String, JsonNode> fields = new TreeMap<>();
        List<JsonNode> merged = new ArrayList<>();
        while (!events.checkEvent(Event.ID.MappingEnd)) {
            int line = events.peekEvent().getStartMark().getLine() + 1;
            boolean merge = events.peekEvent() instanceof ScalarEvent scalar
                    && scalar.getScalarStyle() == ScalarStyle.PLAIN
                    && scalar.getValue().equals("<<");
            keys++;
            String key = key(node(depth + 1));
            JsonNode value = node(depth + 1);
            if (depth == 0 && fields.containsKey(key)) {
                rootDuplicates.add(key);
                if (dialect == Dialect.TEXTS
                        && fields.get(key) instanceof ObjectNode first
                        && value instanceof ObjectNode second) {
                    value = first.deepCopy().setAll(second);
                }
            }
            if (merge) {
                merged.add(value);
            } else if (fields.put(key, value) != null && duplicates.size() < DecodingErrors.MAX_STRICT) {
                duplicates.add("line " + line + ": key " + GoQuote.quote(key) + " already set in map");
            }
        }
        events.getEvent();
        for (JsonNode value : merged) {
            merge(value, fields);
        }
        ObjectNode object = Json.object();
        object.setAll(fields);
        return object;
    }

    private static void merge(JsonNode value, Map<String, JsonNode> into) throws DecodingException {
        if (value instanceof ObjectNode object) {
            object.properties().forEach(entry -> into.putIfAbsent(entry.getKey(), entry.getValue()));
        } else if (value instanceof ArrayNode array) {
            for (JsonNode element : array) {
                if (!element.isObject()) {
                    throw new DecodingException("yaml: map merge requires map or sequence of maps as the value");
                }
                merge(element, into);
            }
        } else {
            throw new DecodingException("yaml: map merge requires map or sequence of maps as the value");
        }
    }

    private static String key(JsonNode key) throws DecodingException {
        if (key.isContainerNode()) {
            throw new DecodingException("yaml: invalid map key: " + key);
        }
        if (key.isNull()) {
            throw new DecodingException("unsupported map key of type: %!s(<nil>), key: <nil>");
        }
        return key.asText();
    }
}
