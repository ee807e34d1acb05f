package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Warns about conflicting container ports. One instance checks one pod. */
final class PortWarnings {
    /** A port is compared with the first ones of its number. All pairs would be billions. */
    private static final int MAX_COMPARED = 32;

    /** No client is shown more. */
    private static final int MAX_WARNINGS = 1000;

    private final List<String> warnings;
    private final Map<String, List<Place>> ports = new HashMap<>();
    private final Map<String, Path> names = new HashMap<>();

    private record Place(Path path, JsonNode port) {}

    PortWarnings(List<String> warnings) {
        this.warnings = warnings;
    }

    void check(JsonNode container, Path path) {
        int i = 0;
        for (JsonNode port : Fields.list(container, "ports")) {
            Path at = path.child("ports").index(i++);
            if (!Fields.text(port, "hostIP").isEmpty() && Fields.number(port, "hostPort") == 0) {
                warnings.add(at + ": hostIP set without hostPort: " + show(port));
            }
            String key = Fields.number(port, "containerPort") + "/" + Fields.text(port, "protocol");
            List<Place> others = ports.computeIfAbsent(key, none -> new ArrayList<>());
            if (warnings.size() < MAX_WARNINGS) {
                others.forEach(other -> compare(at, port, other));
            }
            if (others.size() < MAX_COMPARED) {
                others.add(new Place(at, port));
            }
        }
    }

    void names(JsonNode container, Path path) {
        int i = 0;
        for (JsonNode port : Fields.list(container, "ports")) {
            Path at = path.child("ports").index(i++);
            String name = Fields.text(port, "name");
            Path other = name.isEmpty() ? null : names.putIfAbsent(name, at);
            if (other != null) {
                warnings.add(at + ": duplicate port name " + Errors.quote(name) + " with " + other
                        + ", services and probes that select ports by name will use " + other);
            }
        }
    }

    private void compare(Path at, JsonNode port, Place other) {
        long hostPort = Fields.number(port, "hostPort");
        long otherPort = Fields.number(other.port, "hostPort");
        String hostIp = Fields.text(port, "hostIP");
        String otherIp = Fields.text(other.port, "hostIP");
        if (hostPort == otherPort && hostIp.equals(otherIp)) {
            warnings.add(at + ": duplicate port definition with " + other.path);
        } else if (hostPort == 0 || otherPort == 0) {
            warnings.add(at + ": overlapping port definition with " + other.path);
        } else if (hostPort == otherPort && hostIp.isEmpty() != otherIp.isEmpty()) {
            warnings.add(at + ": dangerously ambiguous port definition with " + other.path);
        }
    }

    /** As Go prints the struct. */
    private static String show(JsonNode port) {
        return "{Name:" + Fields.text(port, "name") + " HostPort:" + Fields.number(port, "hostPort") + " ContainerPort:"
                + Fields.number(port, "containerPort") + " Protocol:" + Fields.text(port, "protocol") + " HostIP:"
                + Fields.text(port, "hostIP") + "}";
    }
}
