package dev.troupe.cli.kube;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Authority;
import dev.troupe.api.Json;
import dev.troupe.apicommands.manifest.Manifest;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A port of a container that the node opens for clients outside, an argument of {@code --publish}. The port in the
 * manifest gets this host port, or a new one is added.
 *
 * @param address of the node on which it is open; empty for all
 * @param hostPort the node's port; 0 for any that is free
 * @param containerPort the pod's port
 * @param protocol TCP, UDP or SCTP
 */
public record PublishedPort(String address, int hostPort, int containerPort, String protocol) {
    private static final Pattern FORM = Pattern.compile(
            "(?:(?:(\\d+(?:\\.\\d+){3}|\\[[0-9a-fA-F:]+]):)?(\\d{0,5}):)?(\\d{1,5})(?:/(tcp|udp|sctp))?");
    private static final Pattern RANGE = Pattern.compile("((?:\\d+(?:\\.\\d+){3}|\\[[0-9a-fA-F:]+]):)?"
            + "(?:(\\d{1,5})-(\\d{1,5}):)?(\\d{1,5})-(\\d{1,5})(/[a-z]+)?");
    private static final int MAX_PORT = 65_535;
    private static final String TCP = "TCP";

    /**
     * Reads {@code [[ip:][hostPort]:]containerPort[/protocol]}.
     *
     * @throws IllegalArgumentException if it is anything else, or an address that no client outside can reach
     */
    public static PublishedPort parse(String text) {
        Matcher parts = FORM.matcher(text);
        if (!parts.matches()) {
            throw new IllegalArgumentException(
                    "--publish " + text + ": must be [[ip:][hostPort]:]containerPort[/protocol], for example 8080:80");
        }
        String address = parts.group(1) == null ? "" : parts.group(1).replaceAll("[\\[\\]]", "");
        String host = parts.group(2) == null || parts.group(2).isEmpty() ? "0" : parts.group(2);
        PublishedPort port = new PublishedPort(
                address.equals("0.0.0.0") ? "" : address,
                Integer.parseInt(host),
                Integer.parseInt(parts.group(3)),
                parts.group(4) == null ? TCP : parts.group(4).toUpperCase(Locale.ROOT));
        if (port.hostPort > MAX_PORT || port.containerPort > MAX_PORT || port.containerPort == 0) {
            throw new IllegalArgumentException("--publish " + text + ": ports are between 1 and " + MAX_PORT);
        }
        if (isLoopback(address)) {
            throw new IllegalArgumentException("--publish " + text + ": the node has its own network, so its " + address
                    + " cannot be reached from outside; omit the address");
        }
        return port;
    }

    /**
     * As {@link #parse}, also for ranges such as {@code 8000-8005:80-85}.
     *
     * @throws IllegalArgumentException also if the ranges do not have the same length
     */
    public static List<PublishedPort> parseRange(String text) {
        Matcher parts = RANGE.matcher(text);
        if (!parts.matches()) {
            return List.of(parse(text));
        }
        int first = Integer.parseInt(parts.group(4));
        int last = Integer.parseInt(parts.group(5));
        int host = parts.group(2) == null ? first : Integer.parseInt(parts.group(2));
        int lastHost = parts.group(3) == null ? last : Integer.parseInt(parts.group(3));
        if (last < first || last > MAX_PORT || lastHost - host != last - first) {
            throw new IllegalArgumentException(
                    "--publish " + text + ": both ranges must have the same length, for example 8000-8005:80-85");
        }
        List<PublishedPort> ports = new ArrayList<>();
        for (int i = 0; i <= last - first; i++) {
            String hostPort = parts.group(2) == null ? "" : host + i + ":";
            String protocol = parts.group(6) == null ? "" : parts.group(6);
            ports.add(parse((parts.group(1) == null ? "" : parts.group(1)) + hostPort + (first + i) + protocol));
        }
        return ports;
    }

    /**
     * Opens the port for the pods whose containers declare it, or for the only pod of the file.
     *
     * @param anyPort returns a free port of the node
     */
    void publish(List<Manifest> manifests, IntSupplier anyPort) {
        List<ObjectNode> pods = new ArrayList<>();
        boolean declared = false;
        for (Manifest manifest : manifests) {
            JsonNode spec = Workload.of(manifest.object())
                    .map(workload -> workload.podSpec(manifest.object()))
                    .orElse(null);
            if (spec instanceof ObjectNode pod) {
                pods.add(pod);
                declared |= publishDeclared(pod, anyPort);
            }
        }
        if (declared) {
            return;
        }
        if (pods.size() != 1 || !(pods.getFirst().path("containers").path(0) instanceof ObjectNode container)) {
            throw new IllegalArgumentException("--publish: no container declares port " + containerPort + '/'
                    + protocol.toLowerCase(Locale.ROOT) + ", and the file does not have exactly one pod");
        }
        JsonNode ports = container.path("ports");
        ObjectNode added = (ports.isArray() ? container.withArray("ports") : container.putArray("ports")).addObject();
        open(added.put("containerPort", containerPort).put("protocol", protocol), anyPort);
    }

    private boolean publishDeclared(ObjectNode pod, IntSupplier anyPort) {
        boolean found = false;
        for (JsonNode container : pod.path("containers")) {
            for (JsonNode port : container.path("ports")) {
                if (port instanceof ObjectNode declared && isAbout(declared)) {
                    open(declared, anyPort);
                    found = true;
                }
            }
        }
        return found;
    }

    private boolean isAbout(JsonNode declared) {
        return declared.path("containerPort").asInt() == containerPort
                && declared.path("protocol").asText(TCP).equals(protocol);
    }

    private void open(ObjectNode port, IntSupplier anyPort) {
        port.put("hostPort", hostPort == 0 ? anyPort.getAsInt() : hostPort);
        if (address.isEmpty()) {
            port.remove("hostIP");
        } else {
            port.put("hostIP", address);
        }
    }

    /** The ports of a running pod that are open at its node, as {@code 10.0.0.2:8080 -> 80/tcp}. */
    static List<String> open(JsonNode pod) {
        List<String> open = new ArrayList<>();
        for (JsonNode container : pod.path("spec").path("containers")) {
            for (JsonNode port : container.path("ports")) {
                if (port.path("hostPort").asInt() != 0) {
                    String own = Json.text(port, "hostIP");
                    String address =
                            own.isEmpty() || own.equals("0.0.0.0") ? Json.text(pod.path("status"), "hostIP") : own;
                    open.add(Authority.of(address, port.path("hostPort").asInt()) + " -> "
                            + port.path("containerPort").asInt() + '/'
                            + port.path("protocol").asText(TCP).toLowerCase(Locale.ROOT)
                            + (isLoopback(address) ? ", only in the node's own network" : ""));
                }
            }
        }
        return open;
    }

    private static boolean isLoopback(String address) {
        return address.startsWith("127.") || address.equals("::1");
    }
}
