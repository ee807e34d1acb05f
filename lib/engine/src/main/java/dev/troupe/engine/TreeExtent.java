package dev.troupe.engine;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The measures of a JSON tree that decide whether parsers can read it. */
final class TreeExtent {
    /** The exact value of any 64-bit float is within this many decimal places. */
    private static final int MAX_SCALE = 1100;

    /** Jackson, which Java's clients use, refuses numbers of over 1,000 characters. */
    private static final int MAX_DIGITS = 900;

    private final List<JsonNode> unfitNumbers = new ArrayList<>();
    private int depth;
    private int values;
    private String longestKey = "";

    private TreeExtent() {}

    static TreeExtent of(JsonNode tree) {
        TreeExtent extent = new TreeExtent();
        extent.add(tree, 1);
        return extent;
    }

    /** The levels of objects and lists, with the root. */
    int depth() {
        return depth;
    }

    /** Each scalar, list and object counts as one. */
    int values() {
        return values;
    }

    String longestKey() {
        return longestKey;
    }

    /** The numbers that Go's or Java's clients cannot decode. */
    List<JsonNode> unfitNumbers() {
        return unfitNumbers;
    }

    private void add(JsonNode value, int level) {
        values++;
        if (value.isObject()) {
            depth = Math.max(depth, level);
            for (Map.Entry<String, JsonNode> field : value.properties()) {
                if (field.getKey().length() > longestKey.length()) {
                    longestKey = field.getKey();
                }
                add(field.getValue(), level + 1);
            }
        } else if (value.isArray()) {
            depth = Math.max(depth, level);
            for (JsonNode item : value) {
                add(item, level + 1);
            }
        } else if ((value.isBigDecimal() || value.isBigInteger()) && !fitsFloat(value.decimalValue())) {
            unfitNumbers.add(value);
        }
    }

    private static boolean fitsFloat(BigDecimal number) {
        return number.precision() <= MAX_DIGITS && number.scale() <= MAX_SCALE && Double.isFinite(number.doubleValue());
    }
}
