package dev.troupe.protocol.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Resources;
import dev.troupe.protocol.chaos.ChaosSpan;
import dev.troupe.protocol.journal.JournalEntry;
import dev.troupe.protocol.object.UserInfo;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The kind of author of a journal row: a person who declares the desired state, or a component of Troupe that acts on
 * it.
 */
public enum Origin {
    /** A user, or a tool that acts for users: any service account but those of Troupe's controllers, and add-ons' files. */
    PERSON,

    /** One of Troupe's controllers, the scheduler, or the API server itself. */
    CONTROLLER,

    /** The agent of a node, or a machine that joins. */
    NODE;

    private static final String SYSTEM_PREFIX = UserInfo.system("").user();
    private static final String ADD_ONS = UserInfo.system("add-ons").user();
    private static final String NODE_AGENT = UserInfo.system("node-agent").user();
    private static final Pattern ROUTINE_FIELD = Pattern.compile(
            "\\.status|\\.metadata\\.(managedFields|generation|finalizers|annotations\\..*kubernetes\\.io/leader)");

    /**
     * The service accounts of Troupe's controllers. They are listed by name, because users create service accounts in
     * kube-system too. Each has a role {@code system:controller:NAME}.
     */
    private static final Set<String> CONTROLLERS = Set.of(
            "attachdetach-controller",
            "bgp-peer-controller",
            "bootstrap-signer",
            "certificate-controller",
            "cloud-provider",
            "clusterrole-aggregation-controller",
            "cronjob-controller",
            "custom-resource-definition-controller",
            "daemon-set-controller",
            "deployment-controller",
            "device-taint-eviction-controller",
            "disruption-controller",
            "dns-rules-controller",
            "endpoint-controller",
            "endpointslice-controller",
            "endpointslicemirroring-controller",
            "ephemeral-volume-controller",
            "volume-operation-controller",
            "volume-backup-controller",
            "event-expiry-controller",
            "event-recorder",
            "expand-controller",
            "flow-schema-controller",
            "front-proxy-controller",
            "gateway-controller",
            "generic-garbage-collector",
            "horizontal-pod-autoscaler",
            "ingress-certificate-controller",
            "ingress-status-controller",
            "job-controller",
            "keep-times-recorder",
            "kube-apiserver-serving-clustertrustbundle-publisher",
            "legacy-service-account-token-cleaner",
            "namespace-controller",
            "node-controller",
            "persistent-volume-binder",
            "pod-certificate-signer",
            "pod-garbage-collector",
            "podcertificaterequestcleaner",
            "pv-protection-controller",
            "pvc-protection-controller",
            "rebalancer",
            "replicaset-controller",
            "replication-controller",
            "resource-claim-controller",
            "resourcequota-controller",
            "rollout-guard",
            "root-ca-cert-publisher",
            "route-controller",
            "selinux-warning-controller",
            "service-account-controller",
            "service-account-key-controller",
            "service-cidrs-controller",
            "service-controller",
            "service-ip-repair-controller",
            "snapshot-api-controller",
            "snapshot-schedule-controller",
            "statefulset-controller",
            "storage-version-migrator-controller",
            "taint-eviction-controller",
            "token-cleaner",
            "tokens-controller",
            "ttl-after-finished-controller",
            "ttl-controller",
            "validatingadmissionpolicy-status-controller",
            "volume-snapshot-controller",
            "volumeattributesclass-protection-controller");

    /** The origin of a row. */
    public static Origin of(JournalEntry entry) {
        return of(entry.event().by());
    }

    /** The origin of a user's writes. */
    public static Origin of(UserInfo author) {
        return of(author.user());
    }

    /** The origin of the writes under a user name. */
    public static Origin of(String user) {
        if (user.startsWith("system:node:") || user.startsWith("system:bootstrap:") || user.equals(NODE_AGENT)) {
            return NODE;
        }
        boolean controller = user.startsWith(UserInfo.CONTROLLER_PREFIX)
                ? CONTROLLERS.contains(user.substring(UserInfo.CONTROLLER_PREFIX.length()))
                : user.equals(UserInfo.SCHEDULER.user()) || (user.startsWith(SYSTEM_PREFIX) && !user.equals(ADD_ONS));
        return controller ? CONTROLLER : PERSON;
    }

    /** The origin in lists of changes, where the routine writes of operators and the probes of chaos runs count as those of controllers. */
    public static Origin listed(JournalEntry entry) {
        return of(entry) == PERSON && (isRoutine(entry) || isChaosProbe(entry)) ? CONTROLLER : of(entry);
    }

    /**
     * Whether the entry is a probe of a chaos run. The author must be in {@code system:masters}; otherwise anybody who
     * can create a namespace with the prefix of chaos runs could hide changes in it.
     */
    private static boolean isChaosProbe(JournalEntry entry) {
        String namespace = switch (entry.key().resource()) {
            case Resources.NAMESPACES -> entry.key().name();
            case Resources.CONFIG_MAPS -> entry.key().namespace();
            default -> "";
        };
        return namespace.startsWith(ChaosSpan.RUN_PREFIX)
                && entry.event().by().groups().contains(UserInfo.MASTERS);
    }

    /** Judges a write by its content, because an account such as Argo CD's both deploys and reports status. */
    private static boolean isRoutine(JournalEntry entry) {
        boolean program = entry.event().by().isServiceAccount();
        JsonNode patch = entry.exists() ? entry.event().mergePatch() : null;
        return switch (entry.key().resource()) {
            case Resources.EVENTS -> program || entry.exists();
            case Resources.LEASES ->
                program || (patch != null && !patch.path("spec").has("holderIdentity"));
            default -> program && patch != null && isRoutine("", patch);
        };
    }

    private static boolean isRoutine(String path, JsonNode patch) {
        return ROUTINE_FIELD.matcher(path).matches()
                || (patch.isObject()
                        && !patch.isEmpty()
                        && patch.propertyStream()
                                .allMatch(field -> isRoutine(path + '.' + field.getKey(), field.getValue())));
    }

    /** Whether people or their tools wrote it. */
    public boolean isPerson() {
        return this == PERSON;
    }

    /** As in JSON: {@code person}, {@code controller}, {@code node}. */
    public String text() {
        return name().toLowerCase(Locale.ROOT);
    }
}
