package dev.troupe.api;

import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;

/**
 * Limits the errors or warnings about one object. It can have one for each of its values, and each repeats a path. All of them
 * could fill the heap, and would not fit into a message between nodes.
 */
public final class MessageBudget {
    /** Messages are dropped when the earlier ones have this many characters. */
    public static final int MAX_CHARS = 64 * 1024;

    private long chars;

    /** Whether further messages are dropped. */
    public boolean isSpent() {
        return chars >= MAX_CHARS;
    }

    /** Counts a message, and returns whether to keep it. */
    public boolean take(int length) {
        boolean isKept = !isSpent();
        chars += length;
        return isKept;
    }

    /** Returns the messages that fit into one budget. */
    public static <T> List<T> first(List<T> messages, ToIntFunction<T> length) {
        MessageBudget budget = new MessageBudget();
        List<T> kept = new ArrayList<>();
        for (T message : messages) {
            if (!budget.take(length.applyAsInt(message))) {
                break;
            }
            kept.add(message);
        }
        return kept;
    }

    /** Returns the texts that fit into one budget, each {@link #shortened}. */
    public static List<String> first(List<String> texts) {
        return texts.isEmpty()
                ? texts
                : first(texts, String::length).stream()
                        .map(MessageBudget::shortened)
                        .toList();
    }

    /** Returns the text without its middle if it is longer than a whole budget. Its end usually says what is wrong. */
    public static String shortened(String text) {
        if (text.length() <= MAX_CHARS) {
            return text;
        }
        int half = MAX_CHARS / 4;
        return text.substring(0, text.offsetByCodePoints(0, half)) + " ... "
                + text.substring(text.offsetByCodePoints(text.length(), -half));
    }
}
