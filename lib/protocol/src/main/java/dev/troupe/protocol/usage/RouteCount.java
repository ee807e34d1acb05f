package dev.troupe.protocol.usage;

/**
 * The requests that a node's proxy has answered for a route and one of its Services, since it serves them.
 *
 * @param errors the number of responses with a status of 500 or more
 */
public record RouteCount(long requests, long errors) {
    public RouteCount plus(RouteCount other) {
        return new RouteCount(requests + other.requests, errors + other.errors);
    }
}
