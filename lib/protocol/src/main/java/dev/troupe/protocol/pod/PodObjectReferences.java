package dev.troupe.protocol.pod;

import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.volume.PodClaims;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects to which a pod refers: ConfigMaps, Secrets, PersistentVolumeClaims and its ServiceAccount. Its node may
 * read only these.
 */
public final class PodObjectReferences {
    /** The pod's namespace. */
    private final String namespace;

    private final String podName;
    private final Set<ResourceKey> found = new HashSet<>();

    private PodObjectReferences(String namespace, String podName) {
        this.namespace = namespace;
        this.podName = podName;
    }

    /** The keys of the objects, including missing ones. */
    public static Set<ResourceKey> of(Pod pod) {
        PodObjectReferences references = new PodObjectReferences(
                pod.getMetadata().getNamespace(), pod.getMetadata().getName());
        pod.getSpec().getInitContainers().forEach(references::container);
        pod.getSpec().getContainers().forEach(references::container);
        pod.getSpec()
                .getEphemeralContainers()
                .forEach(container -> references.environment(container.getEnvFrom(), container.getEnv()));
        pod.getSpec().getVolumes().forEach(references::volume);
        pod.getSpec().getImagePullSecrets().forEach(secret -> references.secret(secret.getName()));
        references.add(Resources.SERVICE_ACCOUNTS, pod.getSpec().getServiceAccountName());
        String runtimeClass = pod.getSpec().getRuntimeClassName();
        if (runtimeClass != null && !runtimeClass.isEmpty()) {
            references.found.add(ResourceKey.clusterScoped(Resources.RUNTIME_CLASSES, runtimeClass));
        }
        return Set.copyOf(references.found);
    }

    private void container(Container container) {
        environment(container.getEnvFrom(), container.getEnv());
    }

    private void environment(List<EnvFromSource> sources, List<EnvVar> variables) {
        for (EnvFromSource source : sources) {
            if (source.getConfigMapRef() != null) {
                configMap(source.getConfigMapRef().getName());
            }
            if (source.getSecretRef() != null) {
                secret(source.getSecretRef().getName());
            }
        }
        for (EnvVar variable : variables) {
            if (variable.getValueFrom() != null) {
                if (variable.getValueFrom().getConfigMapKeyRef() != null) {
                    configMap(variable.getValueFrom().getConfigMapKeyRef().getName());
                }
                if (variable.getValueFrom().getSecretKeyRef() != null) {
                    secret(variable.getValueFrom().getSecretKeyRef().getName());
                }
            }
        }
    }

    private void volume(Volume volume) {
        if (volume.getConfigMap() != null) {
            configMap(volume.getConfigMap().getName());
        }
        if (volume.getSecret() != null) {
            secret(volume.getSecret().getSecretName());
        }
        if (volume.getPersistentVolumeClaim() != null) {
            add(
                    Resources.PERSISTENT_VOLUME_CLAIMS,
                    volume.getPersistentVolumeClaim().getClaimName());
        }
        if (volume.getEphemeral() != null) {
            add(Resources.PERSISTENT_VOLUME_CLAIMS, PodClaims.ephemeral(podName, volume.getName()));
        }
        if (volume.getProjected() != null) {
            for (VolumeProjection source : volume.getProjected().getSources()) {
                if (source.getConfigMap() != null) {
                    configMap(source.getConfigMap().getName());
                }
                if (source.getSecret() != null) {
                    secret(source.getSecret().getName());
                }
            }
        }
    }

    private void configMap(@Nullable String name) {
        add(Resources.CONFIG_MAPS, name);
    }

    private void secret(@Nullable String name) {
        add(Resources.SECRETS, name);
    }

    private void add(String resource, @Nullable String name) {
        if (name != null && !name.isEmpty()) {
            found.add(new ResourceKey(resource, namespace, name));
        }
    }
}
