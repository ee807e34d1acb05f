package dev.troupe.history.why;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.protocol.history.Origin;
import dev.troupe.protocol.journal.Cause;
import dev.troupe.protocol.journal.JournalEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The answer to one question about an object.
 *
 * @param question as in the response: {@code created}, {@code deleted}, {@code pending}, …
 * @param headline what is explained: {@code Pod web was deleted}
 * @param steps each is caused by the next, if both have a row
 * @param end why the steps end before the first cause; null if they do not
 */
record WhyAnswer(String question, String headline, List<Step> steps, ChainEnd.@Nullable Kind end) {

    /** @param row the row that the text is about; null for a state */
    record Step(String text, @Nullable JournalEntry row) {
        ObjectNode json() {
            ObjectNode json = Json.object().put("text", text);
            if (row != null) {
                json.put("revision", row.revision())
                        .put("at", row.event().at().toString())
                        .put("user", row.event().by().user())
                        .put("origin", Origin.of(row).text())
                        .put("resource", row.key().resource())
                        .put("namespace", row.key().namespace())
                        .put("name", row.key().name());
                Cause cause = row.event().cause();
                if (cause != null) {
                    json.put("reason", cause.reason());
                }
            }
            return json;
        }
    }

    /** An answer that describes a state. */
    static WhyAnswer of(String question, String headline, List<String> lines) {
        return new WhyAnswer(question, headline, List.of(), null).and(lines);
    }

    /** The same answer with further lines. */
    WhyAnswer and(List<String> lines) {
        List<Step> all = new ArrayList<>(steps);
        lines.forEach(line -> all.add(new Step(line, null)));
        return new WhyAnswer(question, headline, all, end);
    }

    ObjectNode json() {
        ObjectNode json = Json.object().put("question", question).put("headline", headline);
        json.putArray("steps").addAll(steps.stream().map(Step::json).toList());
        return end == null
                ? json.put("end", "complete")
                : json.put("end", end.name().toLowerCase(Locale.ROOT)).put("note", end.text);
    }
}
