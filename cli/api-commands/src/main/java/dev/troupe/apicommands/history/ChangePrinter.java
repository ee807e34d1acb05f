package dev.troupe.apicommands.history;

import dev.troupe.protocol.history.HistoryChange;
import dev.troupe.protocol.history.HistoryJson;
import dev.troupe.protocol.history.Origin;
import java.io.Console;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;

/** Prints changes as they arrive. Only a terminal gets the marks of people's changes, because scripts read the columns. */
public final class ChangePrinter {
    private ChangePrinter() {}

    /** Prints events; JSON is printed as received, one event a line. False if there are none. */
    public static boolean print(HistoryClient client, HistoryQuery query, String format) throws IOException {
        boolean json = format.equals("json");
        if (!json && !format.isEmpty()) {
            throw new IllegalArgumentException("-o " + format + ": events are printed as text or json");
        }
        boolean marks = !json && !query.has("people") && isTerminal();
        AtomicBoolean told = new AtomicBoolean();
        query.get(
                client,
                "events",
                head -> {
                    if (head.path("compacted").asLong() > 0 && !query.has("from")) {
                        System.err.println("history before revision "
                                + head.path("compacted").asLong()
                                + " has been compacted: only the last change of each object before it is left");
                    }
                },
                line -> {
                    told.set(true);
                    if (json) {
                        System.out.println(line);
                    } else {
                        HistoryChange change = HistoryJson.read(line, HistoryChange.class);
                        System.out.println((marks ? mark(change) : "") + ChangeLine.of(change));
                    }
                });
        if (marks && told.get()) {
            System.err.println("* marks changes by people and their tools; --people shows only these");
        }
        return told.get();
    }

    private static String mark(HistoryChange change) {
        return change.origin().equals(Origin.PERSON.text()) ? "* " : "  ";
    }

    /** Whether a person reads the output. */
    public static boolean isTerminal() {
        Console console = System.console();
        return console != null && console.isTerminal();
    }
}
