package dev.troupe.jvmclients;

import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.Version;

/** The custom resource of {@link GreetingOperator}. */
@Group("clients.example.com")
@Version("v1")
public final class Greeting extends CustomResource<Greeting.Spec, Greeting.Status> implements Namespaced {
    /** @param text what the ConfigMap is to contain */
    public record Spec(String text) {}

    /** @param published what the ConfigMap contains */
    public record Status(String published, long observedGeneration) {}
}
