package dev.troupe.api.validation.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.validation.common.Addresses;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Validates ports: numbers, names, and unique host ports of a pod. */
public final class PortRules {
    public static final int MAX = 65_535;
    private static final List<String> PROTOCOLS = List.of("SCTP", "TCP", "UDP");

    private PortRules() {}

    static void container(JsonNode ports, Path path, Errors errors) {
        Set<String> names = new HashSet<>();
        int i = 0;
        for (JsonNode port : ports) {
            Path at = path.index(i++);
            name(Fields.text(port, "name"), names, at.child("name"), errors);
            long number = Fields.number(port, "containerPort");
            if (number == 0) {
                errors.required(at.child("containerPort"));
            } else {
                errors.inRange(at.child("containerPort"), number, 1, MAX);
            }
            long hostPort = Fields.number(port, "hostPort");
            if (hostPort != 0) {
                errors.inRange(at.child("hostPort"), hostPort, 1, MAX);
            }
            String protocol = Fields.text(port, "protocol");
            if (protocol.isEmpty()) {
                errors.required(at.child("protocol"));
            } else if (!PROTOCOLS.contains(protocol)) {
                errors.notSupported(at.child("protocol"), protocol, PROTOCOLS);
            }
        }
    }

    private static void name(String name, Set<String> names, Path path, Errors errors) {
        if (name.isEmpty()) {
            return;
        }
        List<String> problems = Names.portName(name);
        errors.invalid(path, name, problems);
        if (problems.isEmpty() && !names.add(name)) {
            errors.duplicate(path, name);
        }
    }

    /** Checks the port of a probe or hook: a number, or the name of one of the container's ports. */
    static void target(JsonNode port, Path path, Errors errors) {
        if (port.isTextual()) {
            errors.invalid(path, port.textValue(), Names.portName(port.textValue()));
        } else {
            errors.inRange(path, port.asLong(0), 1, MAX);
        }
    }

    /**
     * Reports host ports that occur twice.
     *
     * @param taken the host ports of previous containers; this method adds to it
     */
    static void hostPorts(JsonNode container, Set<String> taken, Path path, Errors errors) {
        int i = 0;
        for (JsonNode port : Fields.list(container, "ports")) {
            Path at = path.child("ports").index(i++);
            long hostPort = Fields.number(port, "hostPort");
            String claim = Fields.text(port, "protocol") + '/' + Fields.text(port, "hostIP") + '/' + hostPort;
            String hostIp = Fields.text(port, "hostIP");
            if (!hostIp.isEmpty()) {
                // Kubernetes does not check this, but Troupe's nodes create firewall rules from it.
                Addresses.ip(hostIp, at.child("hostIP"), errors);
            }
            if (hostPort != 0 && !taken.add(claim)) {
                errors.duplicate(at.child("hostPort"), claim);
            }
        }
    }
}
