package dev.troupe.routes;

/** Identifies an Ingress, HTTPRoute or GRPCRoute in metrics and logs. */
public record RouteName(String kind, String namespace, String name) {}
