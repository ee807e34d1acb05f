package dev.troupe.jvmclients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.ExecWatch;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.dsl.PodResource;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.vertx.VertxHttpClientFactory;
import java.io.BufferedReader;
import java.io.File;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;

/** The tour with fabric8's client, on its default transport. Arguments: a kubeconfig and a namespace. */
public final class Fabric8Tour implements ClientTour {
    private final KubernetesClient client;
    private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();

    private Fabric8Tour(KubernetesClient client) {
        this.client = client;
    }

    public static void main(String[] arguments) {
        Config config = Config.fromKubeconfig(new File(arguments[0]));
        config.setNamespace(arguments[1]);
        new Fabric8Tour(new KubernetesClientBuilder()
                        .withConfig(config)
                        .withHttpClientFactory(new VertxHttpClientFactory())
                        .build())
                .runAndExit();
    }

    @Override
    public void inform() throws Exception {
        ResourceEventHandler<ConfigMap> handler = new ResourceEventHandler<>() {
            @Override
            public void onAdd(ConfigMap map) {
                reports.add("added " + map.getData());
            }

            @Override
            public void onUpdate(ConfigMap before, ConfigMap map) {
                reports.add("updated " + before.getData() + " to " + map.getData());
            }

            @Override
            public void onDelete(ConfigMap map, boolean missed) {
                reports.add((missed ? "missed the deletion of " : "deleted ") + map.getData());
            }
        };
        try (SharedIndexInformer<ConfigMap> informer =
                client.configMaps().withLabel("app", "tour").inform(handler)) {
            client.resource(configMap("one")).create();
            ClientTour.printNext(reports);
            client.resource(configMap("two")).update();
            ClientTour.printNext(reports);
            client.resource(configMap("two")).delete();
            ClientTour.printNext(reports);
        }
    }

    private static ConfigMap configMap(String text) {
        return new ConfigMapBuilder()
                .withNewMetadata()
                .withName("watched")
                .addToLabels("app", "tour")
                .endMetadata()
                .addToData("text", text)
                .build();
    }

    @Override
    public void startPod() {
        client.resource(new PodBuilder()
                        .withNewMetadata()
                        .withName(POD)
                        .endMetadata()
                        .withNewSpec()
                        .withContainers(new ContainerBuilder()
                                .withName("shell")
                                .withImage(IMAGE)
                                .withCommand("sh", "-c", POD_SCRIPT)
                                .build())
                        .endSpec()
                        .build())
                .serverSideApply();
        Pod ready = client.pods().withName(POD).waitUntilReady(TIMEOUT_SECONDS, SECONDS);
        System.out.println("pod " + ready.getStatus().getPhase());
    }

    @Override
    public void execAndReadLogs() throws Exception {
        PodResource pod = client.pods().withName(POD);
        try (LogWatch log = pod.watchLog()) {
            BufferedReader lines = reader(log.getOutput());
            System.out.println("followed " + lines.readLine());
            exec(pod);
            System.out.println("followed " + lines.readLine());
        }
        System.out.println("log " + pod.getLog().lines().toList());
    }

    private static void exec(PodResource pod) throws Exception {
        try (ExecWatch exec =
                pod.redirectingInput().redirectingOutput().redirectingError().exec("sh", "-c", EXEC_SCRIPT)) {
            exec.getInput().write("input\n".getBytes(UTF_8));
            exec.getInput().flush();
            System.out.println("exit code " + exec.exitCode().get(TIMEOUT_SECONDS, SECONDS));
            System.out.println("stdout " + reader(exec.getOutput()).readLine());
            System.out.println("stderr " + reader(exec.getError()).readLine());
        }
    }

    private static BufferedReader reader(InputStream stream) {
        return new BufferedReader(new InputStreamReader(stream, UTF_8));
    }

    @Override
    public void listEvents() {
        client.v1()
                .events()
                .withField("reason", "Scheduled")
                .informOnCondition(events -> !events.isEmpty())
                .orTimeout(TIMEOUT_SECONDS, SECONDS)
                .join()
                .forEach(event -> System.out.println(
                        "core event about " + event.getInvolvedObject().getName()));
        client.events().v1().events().list().getItems().stream()
                .filter(event -> event.getReason().equals("Scheduled"))
                .forEach(event ->
                        System.out.println("event about " + event.getRegarding().getName()));
    }

    @Override
    public void elect() throws Exception {
        Future<?> first = candidate("a");
        ClientTour.printNext(reports);
        candidate("b");
        ClientTour.printNext(reports);
        first.cancel(true);
        ClientTour.printNext(reports);
    }

    private Future<?> candidate(String name) {
        LeaderCallbacks callbacks = new LeaderCallbacks(() -> reports.add(name + " leads"), () -> {}, leader -> {
            if (name.equals("b") && leader.equals("a")) {
                reports.add("b follows a");
            }
        });
        return client.leaderElector()
                .withConfig(new LeaderElectionConfigBuilder()
                        .withName("tour")
                        .withLock(new LeaseLock(client.getNamespace(), "tour", name))
                        .withLeaseDuration(Duration.ofSeconds(15))
                        .withRenewDeadline(Duration.ofSeconds(10))
                        .withRetryPeriod(Duration.ofMillis(500))
                        .withReleaseOnCancel()
                        .withLeaderCallbacks(callbacks)
                        .build())
                .build()
                .start();
    }
}
