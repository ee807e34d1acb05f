package dev.troupe.service.adapter;

import dev.troupe.api.IpAddress;
import dev.troupe.host.process.Subprocess;
import java.io.IOException;

/** Addresses that every node has for itself, such as that of the cluster's DNS. Blocking. */
public final class LoopbackAddress {
    private LoopbackAddress() {}

    /**
     * Adds the address to this machine if it is missing.
     *
     * @throws IOException if the host refuses
     */
    public static void ensure(String address) throws IOException {
        if (IpAddress.parse(address).isV4()) {
            Subprocess.output("ip", "addr", "replace", address + "/32", "dev", "lo");
        } else {
            // As a deprecated address it is not chosen as the source of packets to other machines, which have it too.
            Subprocess.output("ip", "addr", "replace", address + "/128", "dev", "lo", "nodad", "preferred_lft", "0");
        }
    }
}
