package dev.troupe.routes;

/**
 * A port of a Service to which requests are sent.
 *
 * @param service the Service, as {@code namespace/name}
 * @param portName the name of the port, or empty if it is given by number
 * @param portNumber the number of the port, or 0 if it is given by name
 */
public record ServiceBackendRef(String service, String portName, int portNumber) {
    /** Returns the name of the Service without its namespace. */
    public String name() {
        return service.substring(service.indexOf('/') + 1);
    }
}
