package dev.troupe.api.validation;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.api.validation.access.CertificateWarnings;
import dev.troupe.api.validation.batch.JobTemplates;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.MetadataRules;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.core.SettingWarnings;
import dev.troupe.api.validation.networking.AddressWarnings;
import dev.troupe.api.validation.networking.ServiceWarnings;
import dev.troupe.api.validation.pod.PodWarnings;
import dev.troupe.api.validation.pod.SchedulingWarnings;
import dev.troupe.api.validation.storage.StorageWarnings;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Warnings about valid objects that will not work as expected, in kube-apiserver's wording, which clients show to their
 * users. Objects must be valid; no value in them causes an exception.
 */
public final class ObjectWarnings {
    private static final String INGRESS_CLASS = "kubernetes.io/ingress.class";
    private static final String MOUNTABLE_SECRETS = "kubernetes.io/enforce-mountable-secrets";

    private ObjectWarnings() {}

    /** The warnings for all uses of a kind; empty unless it is deprecated. */
    public static List<String> ofKind(KindDefinition kind) {
        return kind.resource().equals(Resources.ENDPOINTS)
                ? List.of("v1 Endpoints is deprecated in v1.33+; use discovery.k8s.io/v1 EndpointSlice")
                : List.of();
    }

    /** Warnings about a new object as the client sent it, without defaults. */
    public static List<String> sent(KindDefinition kind, ObjectNode object) {
        return kind.resource().equals(Resources.PODS) ? PodWarnings.appArmorAnnotations(object) : List.of();
    }

    /** Warnings about a new object with its defaults. */
    public static List<String> create(KindDefinition kind, ObjectNode object) {
        List<String> warnings = new ArrayList<>();
        JsonNode metadata = Fields.object(object, "metadata");
        switch (kind.resource()) {
            case Resources.PODS -> {
                name(metadata, "metadata.name: this is used in the Pod's hostname", warnings);
                PodWarnings.check(object, null, warnings);
            }
            case Resources.DAEMON_SETS, Resources.STATEFUL_SETS -> {
                PodWarnings.check(template(object), Path.SPEC.child("template"), warnings);
                StorageWarnings.templates(object, "", warnings);
                always(kind, object, warnings);
            }
            case Resources.RESOURCE_QUOTAS -> SettingWarnings.quota(Fields.object(object, "spec"), warnings);
            case Resources.CSI_DRIVERS -> SettingWarnings.csiDriver(Json.object(), object, warnings);
            case Resources.REPLICA_SETS, Resources.DEPLOYMENTS, Resources.REPLICATION_CONTROLLERS -> {
                name(metadata, "metadata.name: this is used in Pod names and hostnames", warnings);
                PodWarnings.check(template(object), Path.SPEC.child("template"), warnings);
            }
            case Resources.JOBS, Resources.CRON_JOBS -> {
                name(metadata, "metadata.name: this is used in Pod names and hostnames", warnings);
                JobTemplates.warn(object, warnings);
            }
            case Resources.INGRESSES -> ingress(metadata, Fields.object(object, "spec"), warnings);
            case Resources.ENDPOINT_SLICES -> {
                if (Fields.text(object, "addressType").equals("FQDN")) {
                    warnings.add("spec.addressType: FQDN endpoints are deprecated");
                }
                AddressWarnings.slice(object, warnings);
            }
            case Resources.SERVICE_ACCOUNTS -> mountableSecrets(metadata, warnings);
            case "podtemplates" -> PodWarnings.check(Fields.object(object, "template"), Path.TEMPLATE, warnings);
            default -> always(kind, object, warnings);
        }
        return warnings;
    }

    /** Warnings about a changed object with its defaults. There are none for pods, which users rarely change. */
    public static List<String> update(KindDefinition kind, ObjectNode old, ObjectNode next) {
        List<String> warnings = new ArrayList<>();
        switch (kind.resource()) {
            case Resources.PODS, Resources.INGRESSES -> {}
            case Resources.REPLICA_SETS,
                    Resources.DEPLOYMENTS,
                    Resources.REPLICATION_CONTROLLERS,
                    Resources.DAEMON_SETS,
                    Resources.STATEFUL_SETS -> {
                if (!old.path("spec").equals(next.path("spec"))) {
                    PodWarnings.check(template(next), Path.SPEC.child("template"), warnings);
                }
                StorageWarnings.templates(next, "Spec", warnings);
                always(kind, next, warnings);
            }
            case Resources.JOBS, Resources.CRON_JOBS -> {
                if (!old.path("spec").equals(next.path("spec"))) {
                    JobTemplates.warn(next, warnings);
                }
                SettingWarnings.timeZoneInSchedule(Fields.object(next, "spec"), warnings);
            }
            case Resources.RESOURCE_QUOTAS -> {}
            case Resources.CSI_DRIVERS -> SettingWarnings.csiDriver(old, next, warnings);
            case "podtemplates" -> {
                if (!old.path("template").equals(next.path("template"))) {
                    PodWarnings.check(Fields.object(next, "template"), Path.TEMPLATE, warnings);
                }
            }
            case Resources.ENDPOINT_SLICES -> AddressWarnings.slice(next, warnings);
            case Resources.SERVICE_ACCOUNTS -> {
                if (!old.at("/metadata/annotations").has(MOUNTABLE_SECRETS)) {
                    mountableSecrets(Fields.object(next, "metadata"), warnings);
                }
            }
            default -> always(kind, next, warnings);
        }
        return warnings;
    }

    /** @param propagation the policy in the request, null for none */
    public static List<String> delete(KindDefinition kind, @Nullable String propagation) {
        return propagation == null && kind.resource().equals(Resources.JOBS)
                ? List.of("child pods are preserved by default when jobs are deleted; set propagationPolicy=Background"
                        + " to remove them or set propagationPolicy=Orphan to suppress this warning")
                : List.of();
    }

    /** The warnings for a write of a custom object; {@code old} is null for a new one. */
    public static List<String> custom(@Nullable JsonNode old, JsonNode next) {
        return MetadataRules.finalizerWarnings(old == null ? MissingNode.getInstance() : old, next);
    }

    /** Warnings that apply to every object of a kind. */
    private static void always(KindDefinition kind, ObjectNode object, List<String> warnings) {
        JsonNode spec = Fields.object(object, "spec");
        switch (kind.resource()) {
            case Resources.SERVICES -> ServiceWarnings.check(object, warnings);
            case Resources.SECRETS -> CertificateWarnings.check(object, warnings);
            case Resources.PERSISTENT_VOLUMES -> StorageWarnings.volume(object, warnings);
            case Resources.PERSISTENT_VOLUME_CLAIMS -> StorageWarnings.claim(object, warnings);
            case Resources.ENDPOINTS -> AddressWarnings.endpoints(object, warnings);
            case Resources.STORAGE_CLASSES -> SchedulingWarnings.topologies(object, warnings);
            case Resources.CSI_STORAGE_CAPACITIES -> SchedulingWarnings.nodeTopology(object, warnings);
            case Resources.RUNTIME_CLASSES -> SchedulingWarnings.runtimeClass(object, warnings);
            case Resources.STATEFUL_SETS -> SettingWarnings.statefulSet(spec, warnings);
            case "resourceslices.resource.k8s.io" -> SettingWarnings.resourceSlice(spec, warnings);
            case Resources.NETWORK_POLICIES -> AddressWarnings.policy(spec, warnings);
            case Resources.NODES -> {
                if (Fields.has(spec, "configSource")) {
                    warnings.add("spec.configSource: the feature is removed");
                }
                if (!Fields.text(spec, "externalID").isEmpty()) {
                    warnings.add("spec.externalID: this field is deprecated, and is unused by Kubernetes");
                }
            }
            default -> {}
        }
    }

    private static JsonNode template(ObjectNode object) {
        return Fields.object(Fields.object(object, "spec"), "template");
    }

    private static void name(JsonNode metadata, String use, List<String> warnings) {
        List<String> flaws = Names.dnsLabel(Fields.text(metadata, "name"));
        if (!flaws.isEmpty()) {
            warnings.add(use + ", which can result in surprising behavior; a DNS label is recommended: ["
                    + String.join(" ", flaws) + "]");
        }
    }

    private static void ingress(JsonNode metadata, JsonNode spec, List<String> warnings) {
        boolean annotated = Fields.object(metadata, "annotations").has(INGRESS_CLASS);
        if (annotated && !Fields.has(spec, "ingressClassName")) {
            warnings.add(
                    "annotation \"" + INGRESS_CLASS + "\" is deprecated, please use 'spec.ingressClassName' instead");
        }
        boolean toResource = Fields.has(Fields.object(spec, "defaultBackend"), "resource");
        for (JsonNode rule : Fields.list(spec, "rules")) {
            for (JsonNode path : Fields.list(Fields.object(rule, "http"), "paths")) {
                toResource |= Fields.has(Fields.object(path, "backend"), "resource");
            }
        }
        if (toResource && Fields.text(spec, "ingressClassName").equals("troupe")) {
            warnings.add("spec: the class troupe leads to Services only, not to other resources");
        }
    }

    private static void mountableSecrets(JsonNode metadata, List<String> warnings) {
        if (Fields.object(metadata, "annotations").has(MOUNTABLE_SECRETS)) {
            warnings.add("metadata.annotations[" + MOUNTABLE_SECRETS
                    + "]: deprecated in v1.32+; prefer separate namespaces to isolate access to mounted secrets");
        }
    }
}
