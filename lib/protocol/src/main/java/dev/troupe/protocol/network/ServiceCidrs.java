package dev.troupe.protocol.network;

/** The range of Service addresses. Every cluster has one from its first start. */
public final class ServiceCidrs {

    /** The name of the default ServiceCIDR object, as in Kubernetes. */
    public static final String DEFAULT = "kubernetes";

    private ServiceCidrs() {}
}
