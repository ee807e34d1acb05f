package dev.troupe.multijvm.extremes;

import static dev.troupe.multijvm.extremes.Bodies.NODES;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.TroupeAnnotations;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;

/** Makes an extreme value for any field, from its schema and from a value that it accepts. */
final class ExtremeValues {
    /** These reach the host's files or other networks, identify the object, or rightly hinder the whole cluster. */
    private static final Set<String> UNTOUCHED_FIELDS = Set.of(
            "hostPath",
            "local",
            "nfs",
            "url",
            "nodeSelector",
            "unschedulable",
            "globalDefault",
            "nominalConcurrencyShares",
            "resourceVersion");

    /** In a simulated cluster it leads to a port of the host. */
    private static final String LOOPBACK_PORT = "troupe.dev/loopback-port";

    private static final List<String> NGINX_ANNOTATIONS =
            List.of(("rewrite-target app-root use-regex permanent-redirect-code"
                            + " hsts-max-age proxy-body-size proxy-read-timeout proxy-connect-timeout limit-rps limit-rpm"
                            + " limit-burst-multiplier limit-connections allowlist-source-range cors-allow-origin cors-max-age"
                            + " canary-weight session-cookie-max-age upstream-hash-by upstream-vhost configuration-snippet")
                    .split(" "));

    /** The fields by which the elements of lists differ. */
    private static final List<String> KEYS =
            List.of("name", "port", "containerPort", "ip", "mountPath", "path", "host", "key", "uid", "topologyKey");

    private static final List<Integer> COUNTS = List.of(2, 8, 32, 32, 64, 100, 256, 1000, 1000, 10_000);
    private static final List<Integer> DEPTHS = List.of(30, 90, 240, 470, 480, 483, 488, 496, 498, 990, 9990);
    private static final int MAX_LIST_BYTES = 400_000;

    /** Each one is a process on the machine of the test. */
    private static final int MAX_CONTAINERS = 2;

    private final ExtremeScalars scalars;
    private final String kind;

    ExtremeValues(Random random, String kind) {
        this.scalars = new ExtremeScalars(random);
        this.kind = kind;
    }

    boolean mayChange(String fieldName) {
        // An aggregated API that does not answer keeps all namespaces from being deleted.
        boolean isAggregation = kind.equals("APIService") && fieldName.equals("service");
        return !isAggregation && !UNTOUCHED_FIELDS.contains(fieldName);
    }

    /** @param valid the field's present value, or a missing node */
    JsonNode extreme(Field field, JsonNode valid) {
        JsonNode start = valid.isMissingNode() || valid.isPojo() ? plain(field) : valid;
        return switch (field.type()) {
            case STRUCT -> struct(field, (ObjectNode) start);
            case MAP -> map(field, (ObjectNode) start);
            case LIST -> list(field, (ArrayNode) start);
            case FREE_FORM ->
                (start instanceof ObjectNode fields ? fields.deepCopy() : NODES.objectNode())
                        .set(scalars.oneIn(3) ? scalars.key() : "f:a", freeForm());
            case TEXT, BYTES, TIME, QUANTITY, INT_OR_STRING, INTEGER, NUMBER, BOOLEAN -> scalars.of(field, start);
        };
    }

    /** The smallest value that is likely to be valid. */
    private JsonNode plain(Field field) {
        return switch (field.type()) {
            case STRUCT -> {
                ObjectNode struct = NODES.objectNode();
                field.required().forEach(name -> struct.set(name, plain(field.child(name))));
                yield struct;
            }
            case MAP, FREE_FORM -> NODES.objectNode();
            case LIST -> NODES.arrayNode().add(plain(field.element()));
            case TEXT -> NODES.textNode(plainText(field));
            case BYTES -> NODES.textNode("YQ==");
            case TIME -> NODES.textNode("2026-01-01T00:00:00.000000Z");
            case QUANTITY -> NODES.textNode("1");
            case INT_OR_STRING, INTEGER, NUMBER -> NODES.numberNode(1);
            case BOOLEAN -> NODES.booleanNode(false);
        };
    }

    private String plainText(Field field) {
        List<String> constants = field.constants();
        if (!constants.isEmpty()) {
            return scalars.pick(constants);
        }
        return switch (field.name()) {
            case "ip", "podIP", "hostIP", "address", "addresses", "externalIPs", "nameservers" -> "192.0.2.1";
            case "cidr", "podCIDR", "podCIDRs", "loadBalancerSourceRanges" -> "192.0.2.0/24";
            case "status", "expression", "rule" -> field.name().equals("status") ? "True" : "true";
            case "operator" -> "Exists";
            case "apiVersion" -> "v1";
            case "finalizers" -> "a.invalid/a";
            default -> "a";
        };
    }

    private JsonNode struct(Field field, ObjectNode valid) {
        if (field.typeName().equals("JSONSchemaProps") && scalars.oneIn(4)) {
            int depth = scalars.pick(DEPTHS) / 2;
            return Bodies.raw("{\"type\":\"object\",\"properties\":{\"a\":".repeat(depth) + "{\"type\":\"string\"}"
                    + "}}".repeat(depth));
        }
        ObjectNode struct = valid.deepCopy();
        boolean onlyNumbers = scalars.oneIn(3);
        List<String> absent = field.fieldNames().stream()
                .filter(name -> mayChange(name) && !valid.has(name))
                .filter(name -> !onlyNumbers || field.child(name).isNumeric())
                .toList();
        List<String> names = absent.isEmpty() || scalars.oneIn(4) ? field.fieldNames() : absent;
        String name = names.isEmpty() ? "" : scalars.pick(names);
        if (!name.isEmpty() && mayChange(name)) {
            struct.set(name, extreme(field.child(name), valid.path(name)));
        }
        return struct;
    }

    private JsonNode map(Field field, ObjectNode valid) {
        ObjectNode map = valid.deepCopy();
        Field element = field.element();
        if (field.name().equals("annotations") && scalars.oneIn(2)) {
            return map.put(parsedAnnotation(), scalars.setting());
        }
        if (scalars.oneIn(4)) {
            return map.setAll(entries(field, 0, scalars.pick(COUNTS)));
        }
        if (element.type() == Field.Type.QUANTITY) {
            String resource = scalars.pick(List.of("cpu", "memory", "storage", "ephemeral-storage", "a.invalid/a"));
            return map.set(resource, extreme(element, NODES.missingNode()));
        }
        return scalars.oneIn(2)
                ? map.set(scalars.key(), plain(element))
                : map.set("k", extreme(element, NODES.missingNode()));
    }

    private String parsedAnnotation() {
        if (kind.equals("Ingress") && !scalars.oneIn(4)) {
            return "nginx.ingress.kubernetes.io/" + scalars.pick(NGINX_ANNOTATIONS);
        }
        List<String> keys = TroupeAnnotations.TABLE.stream()
                .filter(row -> row.kinds().contains(kind) || row.kinds().contains("Pod"))
                .flatMap(row -> row.keys().stream())
                .filter(key -> !key.equals(LOOPBACK_PORT))
                .toList();
        return scalars.oneIn(4) ? "deployment.kubernetes.io/revision" : scalars.pick(keys);
    }

    ObjectNode entries(Field map, int first, int count) {
        ObjectNode entries = NODES.objectNode();
        JsonNode value = plain(map.element());
        for (int i = first; i < first + count; i++) {
            entries.set("k" + i, value);
        }
        return entries;
    }

    private JsonNode list(Field field, ArrayNode valid) {
        JsonNode first = valid.isEmpty() ? plain(field.element()) : valid.get(0);
        ArrayNode list = valid.deepCopy();
        if (isOfContainers(field)) {
            return list.size() < MAX_CONTAINERS ? list.add(distinct(first, list.size())) : list;
        }
        if (scalars.oneIn(2)) {
            int count = Math.min(
                    scalars.pick(COUNTS), MAX_LIST_BYTES / Bodies.text(first).length());
            for (int i = list.size(); i < count; i++) {
                list.add(distinct(first, i));
            }
            return list;
        }
        return list.add(extreme(field.element(), distinct(first, list.size())));
    }

    static boolean isOfContainers(Field list) {
        return list.name().toLowerCase(Locale.ROOT).endsWith("containers");
    }

    /** A copy of a list's element that can stand beside it. */
    static JsonNode distinct(JsonNode element, int index) {
        if (element.isInt()) {
            return NODES.numberNode(element.intValue() + index);
        }
        if (element.isTextual()) {
            String text = element.textValue();
            if (text.matches("[0-9.]{7,15}")) {
                return NODES.textNode("198.18." + index / 250 % 250 + '.' + (1 + index % 250));
            }
            return text.matches("[A-Z][a-z].*|.*/[0-9]+") ? element : NODES.textNode(text + index);
        }
        JsonNode copy = element.deepCopy();
        if (copy instanceof ObjectNode struct) {
            KEYS.stream().filter(struct::has).forEach(key -> struct.set(key, distinct(struct.get(key), index)));
        }
        return copy;
    }

    private JsonNode freeForm() {
        return switch (scalars.pick(List.of("number", "number", "text", "depth", "depth", "list"))) {
            case "number" -> scalars.number();
            case "text" -> NODES.textNode(scalars.text("a"));
            case "depth" -> {
                int depth = scalars.pick(DEPTHS);
                yield scalars.oneIn(2) ? nested(depth) : Bodies.raw("[".repeat(depth) + "]".repeat(depth));
            }
            default -> {
                String element = scalars.pick(List.of("0", "{}", "[]", "null", "1e300"));
                yield Bodies.raw('[' + (element + ',').repeat(10 * scalars.pick(COUNTS)) + element + ']');
            }
        };
    }

    /** Objects within each other, whose only field is {@code a}. */
    static JsonNode nested(int depth) {
        return Bodies.raw("{\"a\":".repeat(depth) + "{}" + "}".repeat(depth));
    }
}
