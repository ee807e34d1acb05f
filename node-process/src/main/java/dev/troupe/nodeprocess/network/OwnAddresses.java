package dev.troupe.nodeprocess.network;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.vxlan.NodeFamily;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The addresses in this node's Node object: those of its settings, and one that it detects for a family of its pods that
 * they lack. A detected one stays until the node restarts.
 */
final class OwnAddresses implements Supplier<List<String>> {
    private static final Logger LOG = LoggerFactory.getLogger(OwnAddresses.class);

    private final Function<IpFamily, Optional<IpAddress>> detect;
    private volatile List<String> addresses;

    /** @param configured the primary one first */
    OwnAddresses(List<String> configured, Function<IpFamily, Optional<IpAddress>> detect) {
        this.addresses = List.copyOf(configured);
        this.detect = detect;
    }

    @Override
    public List<String> get() {
        return addresses;
    }

    boolean has(IpFamily family) {
        return addresses.stream()
                .flatMap(text -> IpAddress.read(text).stream())
                .anyMatch(address -> IpFamily.of(address) == family);
    }

    /** Detects the addresses that are missing; a router may give the machine one long after its start. Blocks. */
    synchronized void detectMissing(List<NodeFamily> families) {
        for (NodeFamily family : families) {
            if (!has(family.family())) {
                detect.apply(family.family()).ifPresent(found -> {
                    LOG.info("this node's {} address is {}", family.family().apiName(), found);
                    addresses = Stream.concat(addresses.stream(), Stream.of(found.toString()))
                            .toList();
                });
            }
        }
    }
}
