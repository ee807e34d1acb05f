package dev.troupe.vxlan.encryption.plan;

import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.view.NodeView;
import dev.troupe.api.view.ObjectMetaView;
import dev.troupe.protocol.network.EncryptionKeys;
import dev.troupe.protocol.node.NodeKeys;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What a Node object says about its end of the tunnels, as it is written there.
 *
 * @param created when the Node was created
 * @param control whether it is a control node, which a worker cannot claim
 * @param down whether it is a control node that is not Ready, or whose tunnel has failed
 * @param addresses its internal addresses, which are also those inside of the tunnel
 * @param key its public key; empty if it has none yet
 */
public record Member(
        String node,
        String created,
        boolean control,
        boolean down,
        List<String> addresses,
        String key,
        String site,
        String externalEndpoint) {

    /** Control nodes first, and then the oldest. */
    static final Comparator<Member> BY_RANK = Comparator.comparing((Member member) -> !member.control())
            .thenComparing(Member::created)
            .thenComparing(Member::node);

    public Member {
        addresses = List.copyOf(addresses);
    }

    public static Member of(NodeView node) {
        ObjectMetaView metadata = node.metadata();
        boolean control = metadata.labels().containsKey(NodeKeys.CONTROL_LABEL);
        boolean works = node.status().isReady()
                && !node.status().condition(EncryptionKeys.CONDITION).isFalse();
        return new Member(
                metadata.name(),
                metadata.creationTimestampText(),
                control,
                control && !works,
                node.status().internalIPs(),
                metadata.annotation(EncryptionKeys.PUBLIC_KEY),
                metadata.annotation(EncryptionKeys.SITE),
                metadata.annotation(EncryptionKeys.EXTERNAL_ENDPOINT));
    }

    /** Its first address of each family, in its order. */
    List<IpAddress> tunnelAddresses() {
        Map<IpFamily, IpAddress> first = new LinkedHashMap<>();
        addresses.forEach(
                text -> IpAddress.read(text).ifPresent(address -> first.putIfAbsent(IpFamily.of(address), address)));
        return List.copyOf(first.values());
    }
}
