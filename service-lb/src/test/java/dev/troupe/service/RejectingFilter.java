package dev.troupe.service;

import dev.troupe.service.port.PacketFilter;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;

/** Rejects each script that has a certain text, and records the others. */
public final class RejectingFilter implements PacketFilter {
    private final String poison;
    private final List<String> scripts = new CopyOnWriteArrayList<>();

    public RejectingFilter(String poison) {
        this.poison = poison;
    }

    @Override
    public void apply(String script) throws IOException {
        if (check(script).isPresent()) {
            throw new IOException("Could not process rule");
        }
        scripts.add(script);
    }

    @Override
    public Optional<String> check(String script) {
        return script.contains(poison) ? Optional.of("Could not process rule") : Optional.empty();
    }

    /** Returns the scripts since the table was last created. */
    public String table() {
        String all = String.join("", scripts);
        return all.substring(Math.max(0, all.lastIndexOf("delete table")));
    }
}
