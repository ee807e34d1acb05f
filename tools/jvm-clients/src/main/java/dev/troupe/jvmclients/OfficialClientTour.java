package dev.troupe.jvmclients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.kubernetes.client.Exec;
import io.kubernetes.client.PodLogs;
import io.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.kubernetes.client.extended.leaderelection.LeaderElector;
import io.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.kubernetes.client.informer.ResourceEventHandler;
import io.kubernetes.client.informer.SharedIndexInformer;
import io.kubernetes.client.informer.SharedInformerFactory;
import io.kubernetes.client.openapi.ApiClient;
import io.kubernetes.client.openapi.apis.CoreV1Api;
import io.kubernetes.client.openapi.apis.EventsV1Api;
import io.kubernetes.client.openapi.models.CoreV1Event;
import io.kubernetes.client.openapi.models.CoreV1EventList;
import io.kubernetes.client.openapi.models.V1ConfigMap;
import io.kubernetes.client.openapi.models.V1ConfigMapList;
import io.kubernetes.client.openapi.models.V1Container;
import io.kubernetes.client.openapi.models.V1ObjectMeta;
import io.kubernetes.client.openapi.models.V1Pod;
import io.kubernetes.client.openapi.models.V1PodList;
import io.kubernetes.client.openapi.models.V1PodSpec;
import io.kubernetes.client.util.Config;
import io.kubernetes.client.util.generic.GenericKubernetesApi;
import io.kubernetes.client.util.generic.options.ListOptions;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/** The tour with Kubernetes' official Java client. Arguments: a kubeconfig and a namespace. */
public final class OfficialClientTour implements ClientTour {
    private final ApiClient client;
    private final CoreV1Api core;
    private final String namespace;
    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();

    private OfficialClientTour(ApiClient client, String namespace) {
        this.client = client;
        this.core = new CoreV1Api(client);
        this.namespace = namespace;
    }

    public static void main(String[] arguments) throws IOException {
        new OfficialClientTour(Config.fromConfig(arguments[0]).setReadTimeout(0), arguments[1]).runAndExit();
    }

    @Override
    public void inform() throws Exception {
        SharedInformerFactory informers = new SharedInformerFactory(client);
        SharedIndexInformer<V1ConfigMap> informer = informers.sharedIndexInformerFor(
                call -> core.listNamespacedConfigMap(namespace)
                        .labelSelector("app=tour")
                        .resourceVersion(call.resourceVersion)
                        .timeoutSeconds(call.timeoutSeconds)
                        .watch(call.watch)
                        .buildCall(null),
                V1ConfigMap.class,
                V1ConfigMapList.class);
        informer.addEventHandler(new ResourceEventHandler<>() {
            @Override
            public void onAdd(V1ConfigMap map) {
                reports.add("added " + map.getData());
            }

            @Override
            public void onUpdate(V1ConfigMap before, V1ConfigMap map) {
                reports.add("updated " + before.getData() + " to " + map.getData());
            }

            @Override
            public void onDelete(V1ConfigMap map, boolean missed) {
                reports.add((missed ? "missed the deletion of " : "deleted ") + map.getData());
            }
        });
        informers.startAllRegisteredInformers();
        core.createNamespacedConfigMap(namespace, configMap("one")).execute();
        ClientTour.printNext(reports);
        core.replaceNamespacedConfigMap("watched", namespace, configMap("two")).execute();
        ClientTour.printNext(reports);
        core.deleteNamespacedConfigMap("watched", namespace).execute();
        ClientTour.printNext(reports);
        informers.stopAllRegisteredInformers();
    }

    private static V1ConfigMap configMap(String text) {
        return new V1ConfigMap()
                .metadata(new V1ObjectMeta().name("watched").putLabelsItem("app", "tour"))
                .putDataItem("text", text);
    }

    @Override
    public void startPod() throws Exception {
        V1Container shell = new V1Container().name("shell").image(IMAGE).command(List.of("sh", "-c", POD_SCRIPT));
        V1Pod pod = new V1Pod().metadata(new V1ObjectMeta().name(POD)).spec(new V1PodSpec().addContainersItem(shell));
        core.createNamespacedPod(namespace, pod).execute();
        try (var changes = new GenericKubernetesApi<>(V1Pod.class, V1PodList.class, "", "v1", "pods", client)
                .watch(namespace, new ListOptions().timeoutSeconds(TIMEOUT_SECONDS))) {
            for (var change : changes) {
                String phase = change.object.getStatus().getPhase();
                if (!phase.equals("Pending")) {
                    System.out.println("pod " + phase);
                    return;
                }
            }
        }
    }

    @Override
    public void execAndReadLogs() throws Exception {
        try (BufferedReader lines = new BufferedReader(
                new InputStreamReader(new PodLogs(client).streamNamespacedPodLog(namespace, POD, "shell"), UTF_8))) {
            System.out.println("followed " + lines.readLine());
            exec();
            System.out.println("followed " + lines.readLine());
        }
        System.out.println("log "
                + core.readNamespacedPodLog(POD, namespace).execute().lines().toList());
    }

    private void exec() throws Exception {
        Process process = new Exec(client).exec(namespace, POD, new String[] {"sh", "-c", EXEC_SCRIPT}, true, false);
        BufferedReader out = process.inputReader(UTF_8);
        BufferedReader err = process.errorReader(UTF_8);
        process.getOutputStream().write("input\n".getBytes(UTF_8));
        process.getOutputStream().flush();
        process.waitFor(TIMEOUT_SECONDS, SECONDS);
        System.out.println("exit code " + process.exitValue());
        System.out.println("stdout " + out.readLine());
        System.out.println("stderr " + err.readLine());
    }

    @Override
    public void listEvents() throws Exception {
        try (var changes = new GenericKubernetesApi<>(
                        CoreV1Event.class, CoreV1EventList.class, "", "v1", "events", client)
                .watch(
                        namespace,
                        new ListOptions().fieldSelector("reason=Scheduled").timeoutSeconds(TIMEOUT_SECONDS))) {
            changes.iterator().next();
        }
        core.listNamespacedEvent(namespace).execute().getItems().stream()
                .filter(event -> "Scheduled".equals(event.getReason()))
                .forEach(event -> System.out.println(
                        "core event about " + event.getInvolvedObject().getName()));
        new EventsV1Api(client)
                .listNamespacedEvent(namespace).execute().getItems().stream()
                        .filter(event -> "Scheduled".equals(event.getReason()))
                        .forEach(event -> System.out.println(
                                "event about " + event.getRegarding().getName()));
    }

    @Override
    public void elect() throws Exception {
        LeaderElector first = candidate("a");
        ClientTour.printNext(reports);
        candidate("b");
        ClientTour.printNext(reports);
        first.close();
        ClientTour.printNext(reports);
    }

    private LeaderElector candidate(String name) {
        LeaderElector elector = new LeaderElector(new LeaderElectionConfig(
                new LeaseLock(namespace, "tour", name, client),
                Duration.ofSeconds(15),
                Duration.ofSeconds(10),
                Duration.ofMillis(500)));
        new Thread(() -> elector.run(() -> reports.add(name + " leads"), () -> {}, leader -> {
                    if (name.equals("b") && "a".equals(leader)) {
                        reports.add("b follows a");
                    }
                }))
                .start();
        return elector;
    }
}
