package dev.troupe.jvmclients;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.jdkhttp.JdkHttpClientFactory;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.reconciler.Cleaner;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.DeleteControl;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.api.reconciler.Workflow;
import io.javaoperatorsdk.operator.api.reconciler.dependent.Dependent;

/** An operator on the Java Operator SDK, for a pod: keeps a ConfigMap for each greeting of the pod's namespace. */
@Workflow(dependents = @Dependent(type = GreetingConfigMap.class))
public final class GreetingOperator implements Reconciler<Greeting>, Cleaner<Greeting> {
    public static void main(String[] arguments) throws InterruptedException {
        // The SDK's default transport. The class path has another one too.
        KubernetesClient client = new KubernetesClientBuilder()
                .withHttpClientFactory(new JdkHttpClientFactory())
                .build();
        Operator operator = new Operator(settings -> settings.withKubernetesClient(client));
        operator.register(new GreetingOperator(), settings -> settings.settingNamespace(client.getNamespace()));
        operator.start();
        Thread.currentThread().join();
    }

    @Override
    public UpdateControl<Greeting> reconcile(Greeting greeting, Context<Greeting> context) {
        ConfigMap published = context.getSecondaryResource(ConfigMap.class).orElseThrow();
        Greeting patch = new Greeting();
        patch.setMetadata(new ObjectMetaBuilder()
                .withName(greeting.getMetadata().getName())
                .withNamespace(greeting.getMetadata().getNamespace())
                .build());
        patch.setStatus(new Greeting.Status(
                published.getData().getOrDefault("text", ""),
                greeting.getMetadata().getGeneration()));
        return UpdateControl.patchStatus(patch);
    }

    @Override
    public DeleteControl cleanup(Greeting greeting, Context<Greeting> context) {
        System.out.println("cleaned up after " + greeting.getMetadata().getName());
        return DeleteControl.defaultDelete();
    }
}
