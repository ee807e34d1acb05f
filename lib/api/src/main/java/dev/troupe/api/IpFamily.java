package dev.troupe.api;

import java.util.Arrays;
import java.util.Optional;

/** IPv4 or IPv6. Code that serves both takes the family as a value. */
public enum IpFamily {
    V4("IPv4", 32),
    V6("IPv6", 128);

    private final String apiName;
    private final int bits;

    IpFamily(String apiName, int bits) {
        this.apiName = apiName;
        this.bits = bits;
    }

    /** Returns the family of this name in a Service's {@code ipFamilies} or an EndpointSlice's {@code addressType}. */
    public static Optional<IpFamily> named(String apiName) {
        return Arrays.stream(values()).filter(f -> f.apiName.equals(apiName)).findFirst();
    }

    public static IpFamily of(IpAddress address) {
        return address.isV4() ? V4 : V6;
    }

    public static IpFamily of(IpNetwork network) {
        return of(network.base());
    }

    /** Returns the name in Kubernetes' API and in messages. */
    public String apiName() {
        return apiName;
    }

    /** Returns the length of an address, which is also the prefix length of a single address. */
    public int bits() {
        return bits;
    }

    /** Returns the network of all addresses of this family. */
    public IpNetwork everything() {
        return new IpNetwork(new IpAddress(this == V4, 0, 0), 0);
    }
}
