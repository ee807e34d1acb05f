package dev.troupe.logarchive;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.host.file.FileTrees;
import dev.troupe.httpserver.Query;
import dev.troupe.kubeletapi.LogSearches;
import dev.troupe.node.disk.DiskSpace;
import dev.troupe.node.log.KeptLogs;
import dev.troupe.node.log.LogHandover;
import dev.troupe.node.plan.config.PodPaths;
import dev.troupe.protocol.node.LogSearch;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.testkit.InMemoryCluster;
import dev.troupe.testkit.ManualClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Flow;
import java.util.stream.Stream;

/** An archive whose rounds and disk the test decides, with pods whose logs it writes as a runtime does. */
final class ArchiveFixture implements AutoCloseable {
    static final Instant START = ManualClock.START;
    static final DiskSpace ROOMY = new DiskSpace(100L << 30, 90L << 30, 1000, 900);

    final ManualClock clock = new ManualClock();
    final InMemoryCluster cluster = new InMemoryCluster(clock);
    final PodPaths paths;
    LogArchive archive;

    private final ArchiveSettings settings;

    ArchiveFixture(Path directory, String settings) throws IOException {
        this.paths = new PodPaths(directory.resolve("pods"), Files.createDirectories(directory.resolve("logs")));
        this.settings = ArchiveSettings.of(
                ConfigFactory.parseString(settings)
                        .withFallback(ConfigFactory.load().getConfig("troupe.node")),
                Duration.ofDays(7));
        this.archive = opened();
    }

    /** A further archive that has read the same directory. */
    LogArchive opened() throws IOException {
        LogArchive opened = new LogArchive("n", paths, settings);
        opened.open(cluster, clock);
        return opened;
    }

    void restart() throws IOException {
        archive.close();
        archive = opened();
    }

    static ObjectNode json(String text, Object... values) {
        return (ObjectNode) Json.read(text.formatted(values).replace('\'', '"'));
    }

    StoredObject namespace(String name, String keep) {
        return cluster.put(json(
                "{'apiVersion':'v1','kind':'Namespace','metadata':{'name':'%s','annotations':{'troupe.dev/keep-logs':'%s'}}}",
                name, keep));
    }

    StoredObject pod(String namespace, String name, String ownerKind, String owner) {
        return cluster.put(json(
                "{'apiVersion':'v1','kind':'Pod','metadata':{'namespace':'%s','name':'%s','labels':{'pod-template-hash':'h1'},"
                        + "'ownerReferences':[{'apiVersion':'apps/v1','kind':'%s','name':'%s','uid':'o','controller':true}]},"
                        + "'spec':{'nodeName':'n','containers':[{'name':'c','image':'i'}]}}",
                namespace, name, ownerKind, owner));
    }

    /** A pod of the Deployment web in the namespace shop. */
    StoredObject web(String name) {
        return pod("shop", name, "ReplicaSet", "web-h1");
    }

    Path directory(StoredObject pod) {
        return paths.podLogs(
                pod.key().namespace(), pod.key().name(), pod.header().uid());
    }

    /** Appends to a file such as {@code 0.log}. */
    Path append(StoredObject pod, String file, CharSequence text) throws IOException {
        Path log = Files.createDirectories(directory(pod).resolve("c")).resolve(file);
        Files.writeString(log, text, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        return Files.setLastModifiedTime(log, FileTime.from(START.plus(Duration.ofDays(30))));
    }

    static String line(long second, String text) {
        return START.plusSeconds(second) + " stdout F " + text + '\n';
    }

    /** What the agent does with the logs of a deleted pod. */
    void remove(StoredObject pod) throws IOException {
        new KeptLogs(paths).keepAll(directory(pod));
        LogHandover.offerAll(directory(pod));
        FileTrees.delete(directory(pod));
        cluster.erase(pod.key());
    }

    /** Works until nothing waits. */
    void settle(DiskSpace disk) throws IOException {
        do {
            archive.round(disk, 0);
        } while (!new ArchiveFiles(paths).waiting().isEmpty());
    }

    static LogSearch search(String object, String parameters) {
        return LogSearches.read(Query.parse("namespace=shop&object=" + object + '&' + parameters));
    }

    static long at(long second) {
        return LogSearch.nanos(START.plusSeconds(second));
    }

    /** The answer as it arrives. */
    BufferedReader open(LogSearch search) {
        HttpResponse.BodySubscriber<InputStream> body = HttpResponse.BodySubscribers.ofInputStream();
        archive.search(search).subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                body.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer chunk) {
                body.onNext(List.of(chunk));
            }

            @Override
            public void onError(Throwable failure) {
                body.onError(failure);
            }

            @Override
            public void onComplete() {
                body.onComplete();
            }
        });
        return new BufferedReader(
                new InputStreamReader(body.getBody().toCompletableFuture().join(), StandardCharsets.UTF_8));
    }

    /** The texts of lines and notices. */
    static Stream<String> texts(BufferedReader answer) {
        return answer.lines()
                .filter(line -> !line.isEmpty() && !line.startsWith(LogSearches.MARK))
                .map(Json::read)
                .map(line -> Json.text(line, line.has("line") ? "line" : "notice"));
    }

    List<String> find(String object, String parameters) throws IOException {
        try (BufferedReader answer = open(search(object, parameters))) {
            return texts(answer).toList();
        }
    }

    List<Path> compressed() throws IOException {
        try (Stream<Path> files = Files.walk(LogHandover.archive(paths.logs()))) {
            return files.filter(file -> file.toString().endsWith(".gz"))
                    .sorted()
                    .toList();
        }
    }

    @Override
    public void close() {
        archive.close();
    }
}
