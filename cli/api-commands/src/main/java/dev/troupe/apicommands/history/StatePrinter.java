package dev.troupe.apicommands.history;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLGenerator;
import dev.troupe.api.Json;
import dev.troupe.host.terminal.TerminalText;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Locale;
import java.util.function.Consumer;

/** Prints the objects of a state as they arrive, in the requested format. */
public sealed interface StatePrinter extends Consumer<JsonNode> {

    /** Prints what can only be printed after all objects. */
    void end();

    /** @throws IllegalArgumentException if the format is unknown */
    static StatePrinter of(String format, PrintStream out) {
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "table", "" -> new AsTable(new StateTable(), out);
            case "json" -> new AsJson(out);
            case "yaml" -> new AsYaml(out);
            default -> throw new IllegalArgumentException("-o " + format + ": must be table, yaml or json");
        };
    }

    /** A table. */
    record AsTable(StateTable table, PrintStream out) implements StatePrinter {
        @Override
        public void accept(JsonNode object) {
            table.add(object);
        }

        @Override
        public void end() {
            table.print(out);
        }
    }

    /** A Kubernetes List, which kubectl can read. */
    final class AsJson implements StatePrinter {
        private final PrintStream out;
        private boolean any;

        AsJson(PrintStream out) {
            this.out = out;
            out.print("{\"apiVersion\":\"v1\",\"kind\":\"List\",\"items\":[");
        }

        @Override
        public void accept(JsonNode object) {
            out.print((any ? ",\n" : "\n") + text(Json.mapper(), object));
            any = true;
        }

        @Override
        public void end() {
            out.println("\n]}");
        }
    }

    /** One document for each object. */
    record AsYaml(PrintStream out) implements StatePrinter {
        private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory()
                .enable(YAMLGenerator.Feature.MINIMIZE_QUOTES)
                .enable(YAMLGenerator.Feature.ALWAYS_QUOTE_NUMBERS_AS_STRINGS));

        @Override
        public void accept(JsonNode object) {
            // The output is escaped, which keeps the meaning in JSON but not in YAML's plain texts. JSON is YAML too.
            String json = text(Json.mapper(), object);
            out.print(TerminalText.isPlain(json) ? text(YAML, object) : "--- " + TerminalText.lines(json) + '\n');
        }

        @Override
        public void end() {
            out.flush();
        }
    }

    private static String text(ObjectMapper mapper, JsonNode object) {
        try {
            return mapper.writeValueAsString(object);
        } catch (JsonProcessingException e) {
            throw new UncheckedIOException(e);
        }
    }
}
