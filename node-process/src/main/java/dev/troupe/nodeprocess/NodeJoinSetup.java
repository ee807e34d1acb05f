package dev.troupe.nodeprocess;

import com.typesafe.config.Config;
import dev.troupe.api.ApiException;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.cluster.failover.Failover;
import dev.troupe.cluster.join.InitialBootstrapTokens;
import dev.troupe.cluster.join.JoiningSettings;
import dev.troupe.cluster.join.NodeJoinHandler;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import dev.troupe.host.network.HostAddress;
import dev.troupe.node.NodeAgentSettings;
import dev.troupe.nodeprocess.settings.NodeConfig;
import dev.troupe.persistence.PersistenceSettings;
import dev.troupe.pki.CaFiles;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pki;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.join.NodeJoinService;
import dev.troupe.protocol.object.ObjectClient;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** The parts of this node that handle the joining of machines, and the settings from its own joining. */
record NodeJoinSetup(
        NodeConfig node,
        JoiningSettings settings,
        PersistenceSettings database,
        ServiceNetworkConfig ranges,
        List<String> reportedAddresses,
        List<String> externalAddresses) {
    static NodeJoinSetup of(Config config, NodeConfig node) {
        return new NodeJoinSetup(
                node,
                JoiningSettings.from(config),
                PersistenceSettings.from(config),
                ServiceNetworkConfig.from(config),
                config.getStringList("troupe.node.addresses"),
                NodeAgentSettings.externalAddresses(config.getConfig("troupe.node")));
    }

    /** Opens the API's certificates, valid for this node and for the common names of all control nodes. */
    Pki openPki(Instant now) {
        List<String> addresses = new ArrayList<>(List.of(node.address(), ranges.apiAddress()));
        reportedAddresses.stream().filter(CertificateAuthority::isAddress).forEach(addresses::add);
        addresses.addAll(externalAddresses);
        HostAddress.beside(node.address()).ifPresent(addresses::add);
        List<String> names = new ArrayList<>(List.of(node.name()));
        for (String shared : settings.certificateNames()) {
            (IpAddress.read(shared).isPresent() ? addresses : names).add(shared);
        }
        try {
            return Pki.open(node.pki(), addresses, names, now);
        } catch (IOException e) {
            throw new IllegalStateException("cannot open the certificates in " + node.pki(), e);
        }
    }

    /** Creates the tokens that existed before the cluster. Blocks. */
    void keepFirstTokens(ObjectClient objects, InstantSource clock) throws IOException {
        if (settings.firstTokens().isPresent()) {
            InitialBootstrapTokens.keep(settings.firstTokens().get(), objects, clock);
        }
    }

    NodeJoinService admission(Pki pki, ObjectLayer layer, Failover failover, InstantSource clock) {
        return new NodeJoinHandler(
                settings,
                layer.network(),
                new NodeJoinHandler.Parts(
                        node.name(),
                        node.address(),
                        node.podSubnet(),
                        () -> forControlNode(pki.authority().self().keyPem(), failover)
                                .withAuthorityFiles(authorityFiles()),
                        pki::authority,
                        NodeIdentity.alternativeNames(pki.server().certificate()),
                        layer.objects(),
                        layer.feed(),
                        layer.events(),
                        clock));
    }

    private Map<String, String> authorityFiles() {
        try {
            return CaFiles.ofRotations(node.pki());
        } catch (IOException e) {
            throw ApiException.internal(node.name() + " cannot read the files of its CA: " + Failures.text(e));
        }
    }

    private NodeCredentials.Control forControlNode(String authorityKey, Failover failover) {
        if (!database.isEmbedded()) {
            return new NodeCredentials.Control(authorityKey, database.database(), database.user(), database.password());
        }
        try {
            return NodeCredentials.Control.replicated(authorityKey, failover.replicate());
        } catch (IOException | SQLException e) {
            throw ApiException.internal(node.name() + " cannot replicate its journal: " + Failures.text(e));
        }
    }
}
