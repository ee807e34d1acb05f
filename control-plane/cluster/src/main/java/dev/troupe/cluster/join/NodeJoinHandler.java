package dev.troupe.cluster.join;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.ApiException;
import dev.troupe.api.Authority;
import dev.troupe.api.Failures;
import dev.troupe.api.IpAddress;
import dev.troupe.api.IpFamily;
import dev.troupe.api.IpNetwork;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.view.NodeView;
import dev.troupe.host.network.HostAddress;
import dev.troupe.pki.BootstrapTokenSecret;
import dev.troupe.pki.CertificateAuthority;
import dev.troupe.pki.NodeIdentity;
import dev.troupe.pki.Pem;
import dev.troupe.pki.Pki;
import dev.troupe.pki.SigningRequest;
import dev.troupe.protocol.controller.EventRecorder;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.ExtractedValueCache;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.join.CaRotationKeys;
import dev.troupe.protocol.join.JoinRequest;
import dev.troupe.protocol.join.NodeCredentials;
import dev.troupe.protocol.join.NodeJoinService;
import dev.troupe.protocol.network.ClusterCidr;
import dev.troupe.protocol.network.ClusterNetwork;
import dev.troupe.protocol.node.ClusterFeature;
import dev.troupe.protocol.node.NodeKeys;
import dev.troupe.protocol.node.OldestRelease;
import dev.troupe.protocol.object.ObjectClient;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UserInfo;
import java.net.InetAddress;
import java.security.PublicKey;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Accepts or refuses machines as nodes: checks their requests, and issues their certificates and settings. */
public final class NodeJoinHandler implements NodeJoinService {
    private static final Set<String> ROLES = Set.of(JoinRequest.CONTROL, JoinRequest.WORKER);
    private static final Pattern NAME =
            Pattern.compile("[a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*");
    private static final int MAX_NAME = 253;
    private static final int FORBIDDEN = 403;
    private static final int CONFLICT = 409;

    private final JoiningSettings settings;
    private final ClusterNetworkSource network;
    private final Parts parts;
    private final NodeIpamAllocator numbers;
    private final NameOwners names;
    private final ReservedNames reserved;
    private final ExtractedValueCache<Occupied> nodes;

    /** The addresses of a Node, in their canonical notation, and its subnet as it is written. */
    private record Occupied(String node, List<String> addresses, String podSubnet) {
        static Occupied of(StoredObject object) {
            NodeView node = object.asNode();
            return new Occupied(
                    object.key().name(),
                    node.status().addresses().stream().map(Authority::canonical).toList(),
                    node.spec().podCIDR());
        }
    }

    /**
     * The settings and dependencies of a handler.
     *
     * @param name the name of this JVM's node
     * @param address the address at which other nodes reach it
     * @param podSubnet its part of the pod network
     * @param control prepares the journal for an additional control node, and returns its secrets; may block
     * @param authority returns the cluster's CA with its key
     * @param apiNames the names in the API's certificate
     */
    public record Parts(
            String name,
            String address,
            String podSubnet,
            Supplier<NodeCredentials.Control> control,
            Supplier<CertificateAuthority> authority,
            Set<String> apiNames,
            ObjectClient objects,
            ChangeFeed feed,
            EventRecorder events,
            InstantSource clock) {}

    public NodeJoinHandler(JoiningSettings settings, ClusterNetworkSource network, Parts parts) {
        ClusterCidr primary = network.current().podRanges().getFirst();
        this.settings = settings;
        this.network = network;
        this.parts = parts;
        this.nodes = new ExtractedValueCache<>(parts.feed(), FeedFilter.of(Resources.NODES), Occupied::of);
        this.numbers = new NodeIpamAllocator(
                parts.objects(), parts.clock(), network, parts.name(), primary.number(parts.podSubnet()));
        this.names = new NameOwners(parts.objects(), parts.feed(), parts.authority(), parts.clock());
        Set<String> api = new HashSet<>(settings.certificateNames());
        api.addAll(parts.apiNames());
        this.reserved = new ReservedNames(
                api, this::serviceRanges, InetAddress.ofLiteral(parts.address()).isLoopbackAddress());
    }

    private List<IpNetwork> serviceRanges() {
        Stream<IpNetwork> further = parts.feed().list(FeedFilter.of(Resources.SERVICE_CIDRS)).objects().stream()
                .flatMap(range -> Json.texts(range.tree().at("/spec/cidrs")).stream())
                .flatMap(text -> IpNetwork.read(text).stream());
        return Stream.concat(network.current().services().networks().stream(), further)
                .toList();
    }

    @Override
    public NodeCredentials admit(JoinRequest request, UserInfo caller) {
        checkForm(request);
        checkFamily(request);
        checkRole(request, caller);
        checkRelease(request);
        if (parts.feed().find(CaRotationKeys.CONFIG_MAP).isPresent()) {
            throw refused(
                    CONFLICT,
                    "Conflict",
                    "the cluster's CA is being replaced; join when `troupe ca rotate` has finished");
        }
        PublicKey key = key(request.certificateRequest());
        boolean sameMachine = names.isSameMachine(request, key);
        checkFree(request, sameMachine);
        NameOwners.checkToken(request.name(), caller);
        if (!request.control()) {
            checkReserved(request);
        }
        int number = number(request.name());
        names.claim(request.name(), key, caller, sameMachine);
        return new NodeCredentials(
                Pem.certificate(NodeIdentity.certify(
                        parts.authority().get(),
                        key,
                        request.name(),
                        Stream.concat(Stream.of(request.name()), request.addresses().stream())
                                .filter(name -> request.control() || settings.certifies(name))
                                .toList(),
                        request.control() ? NodeIdentity.Role.CONTROL : NodeIdentity.Role.WORKER,
                        parts.clock().instant())),
                number,
                network.current().podRanges().getFirst().subnet(number).toString(),
                settings.network(network.current()),
                request.control() ? parts.control().get() : null);
    }

    /** A machine without a subnet has no Node object that could show the problem, so an event does. */
    private int number(String name) {
        try {
            return numbers.claim(name);
        } catch (ApiException e) {
            if (e.code() == CONFLICT) {
                ObjectNode node = Json.object().put("apiVersion", "v1").put("kind", "Node");
                node.putObject("metadata").put("name", name);
                StoredObject refused = StoredObject.of(ResourceKey.clusterScoped(Resources.NODES, name), node);
                parts.events().record(refused, "", "Warning", "CIDRNotAvailable", Failures.text(e), "joining");
            }
            throw e;
        }
    }

    /** Reserved names are left out: certificates from before their reservation are renewed without them. */
    @Override
    public String renew(String node, List<String> addresses, String certificateRequest) {
        return Pem.certificate(NodeIdentity.certify(
                parts.authority().get(),
                key(certificateRequest),
                node,
                Stream.concat(Stream.of(node), addresses.stream())
                        .filter(name -> reserved.refusal(name).isEmpty() && settings.certifies(name))
                        .toList(),
                NodeIdentity.Role.WORKER,
                parts.clock().instant()));
    }

    @Override
    public boolean mayHavePods(String node, IpNetwork addresses) {
        OptionalInt part = network.current().podRanges().stream()
                .flatMapToInt(range -> range.numberOf(addresses).stream())
                .findFirst();
        if (part.isEmpty()) {
            return false;
        }
        NodeCidrAllocations known = numbers.known(parts.feed());
        if (known.of(node).isPresent()) {
            return known.of(node).equals(part);
        }
        // The nodes of a local cluster get their subnets from its configuration.
        return !known.byName().containsValue(part.getAsInt())
                && nodes.all().stream()
                        .filter(other -> !other.node().equals(node))
                        .flatMap(other -> IpNetwork.read(other.podSubnet()).stream())
                        .map(network.current().podRanges().getFirst()::numberOf)
                        .noneMatch(part::equals);
    }

    @Override
    public String endpoint() {
        return settings.endpoint();
    }

    /**
     * Returns why an address is reserved, or empty. Only a cluster that encrypts reserves any, because only its nodes
     * send the packets for an address to whoever reports it.
     */
    @Override
    public Optional<String> reservation(String address) {
        return network.current().encryption() == ClusterNetwork.Encryption.NONE
                ? Optional.empty()
                : reserved.refusal(address);
    }

    private static void checkForm(JoinRequest request) {
        if (request.name().length() > MAX_NAME || !NAME.matcher(request.name()).matches()) {
            throw ApiException.badRequest("the node name \"" + request.name()
                    + "\" is not a lowercase RFC 1123 subdomain (lower case letters, digits, '-' and '.')");
        }
        if (!ROLES.containsAll(request.roles())) {
            throw ApiException.badRequest("roles must be among " + new TreeSet<>(ROLES) + ": " + request.roles());
        }
        for (String address : request.addresses()) {
            if (!isAddress(address)) {
                throw ApiException.badRequest("not an IP address at which others can reach a node: " + address);
            }
        }
    }

    /** Only in the canonical notation, because addresses are compared as text. */
    private static boolean isAddress(String text) {
        return IpAddress.read(text)
                .filter(address -> address.toString().equals(text) && HostAddress.isUsable(address))
                .isPresent();
    }

    /** The pod network's tunnels need one family at both ends. */
    private void checkFamily(JoinRequest request) {
        IpFamily family = IpFamily.of(IpAddress.parse(parts.address()));
        for (String address : request.addresses()) {
            if (IpFamily.of(IpAddress.parse(address)) != family) {
                throw ApiException.badRequest("the nodes of this cluster reach each other by " + family.apiName()
                        + ", and not at " + address + "; choose another address with --apiserver-advertise-address");
            }
        }
    }

    private static void checkRelease(JoinRequest request) {
        if (!request.version().has(ClusterFeature.BASE)) {
            throw ApiException.badRequest("this machine has " + OldestRelease.OLDER
                    + "; install the cluster's version on it. " + OldestRelease.WAY);
        }
    }

    /** A control node gets the CA's key, so a token for workers is not enough. */
    private void checkRole(JoinRequest request, UserInfo caller) {
        if (!request.control()) {
            return;
        }
        if (!caller.groups().contains(BootstrapTokenSecret.CONTROL_GROUP)
                && !caller.groups().contains(Pki.MASTERS)) {
            throw refused(
                    FORBIDDEN,
                    "Forbidden",
                    "this token lets workers join, but not control nodes; make one with"
                            + " `troupe token create --control-plane --print-join-command`");
        }
    }

    private static PublicKey key(String certificateRequest) {
        try {
            return SigningRequest.verifiedKey(certificateRequest);
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(Failures.text(e));
        }
    }

    /** Nobody may get a certificate for the name or an address of another node. */
    private void checkFree(JoinRequest request, boolean sameMachine) {
        ResourceKey key = ResourceKey.clusterScoped(Resources.NODES, request.name());
        Optional<StoredObject> before = parts.feed().find(key);
        if (request.name().equals(parts.name())
                || (!sameMachine && before.filter(NodeJoinHandler::isReady).isPresent())) {
            throw ApiException.conflict(
                    key, "a node with this name is Ready; choose another with --node-name, or delete that node first");
        }
        if (!request.control() && before.filter(NodeJoinHandler::isControl).isPresent()) {
            throw ApiException.conflict(
                    key, "a control node has this name; choose another with --node-name, or delete that node first");
        }
        Set<String> taken = new HashSet<>();
        taken.add(parts.address());
        for (Occupied other : nodes.all()) {
            if (!other.node().equals(request.name())) {
                taken.addAll(other.addresses());
            }
        }
        for (String address : request.addresses()) {
            if (taken.contains(address)) {
                throw ApiException.conflict(key, "the address " + address + " belongs to another node");
            }
            if (address.equals(settings.network(network.current()).announcedAddress())) {
                throw ApiException.conflict(key, "the address " + address + " is announced by the control nodes");
            }
        }
        if (taken.contains(request.name())) {
            throw ApiException.conflict(key, "another node is reachable under this name; choose one with --node-name");
        }
    }

    private void checkReserved(JoinRequest request) {
        reserved.refusal(request.name()).ifPresent(why -> {
            throw ApiException.forbidden(
                    ResourceKey.clusterScoped(Resources.NODES, request.name()),
                    why + "; choose another with --node-name");
        });
        for (String address : request.addresses()) {
            reserved.refusal(address).ifPresent(why -> {
                throw ApiException.forbidden(
                        ResourceKey.clusterScoped(Resources.NODES, request.name()),
                        why + "; choose another with --apiserver-advertise-address");
            });
        }
    }

    private static boolean isControl(StoredObject node) {
        return node.header().labels().containsKey(NodeKeys.CONTROL_LABEL);
    }

    private static boolean isReady(StoredObject node) {
        return node.asNode().isWorking();
    }

    private static ApiException refused(int code, String reason, String message) {
        return new ApiException(code, reason, message, "", "", "", List.of(), 0);
    }
}
