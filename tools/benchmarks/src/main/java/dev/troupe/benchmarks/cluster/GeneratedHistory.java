package dev.troupe.benchmarks.cluster;

import dev.troupe.host.process.Programs;
import dev.troupe.persistence.database.DatabaseAddress;
import dev.troupe.persistence.database.EmbeddedPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;

/**
 * Appends a long history to the journal of a cluster of one node, with SQL: the API would need minutes for a million rows.
 *
 * <p>Pods come and go, each with a new name and five rows, and 500 exist at a time. A tenth of them is in the namespace
 * {@code shop}, and half in {@code jobs}. One row in a hundred changes the same ConfigMap in {@code shop}.
 */
public final class GeneratedHistory {
    private static final int ROWS_A_POD = 5;

    private static final String POD = """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"%1$s","namespace":"%2$s","uid":"%3$s",\
        "creationTimestamp":"%4$s","generation":1,"labels":{"app":"work","pod-template-hash":"7c4f9d8b6"}},\
        "spec":{"containers":[{"name":"main","image":"registry.example.com/work:1.0","command":["sleep","3600"],\
        "resources":{"requests":{"cpu":"10m","memory":"16Mi"}},"terminationMessagePath":"/dev/termination-log",\
        "terminationMessagePolicy":"File","imagePullPolicy":"IfNotPresent"}],"restartPolicy":"Always",\
        "terminationGracePeriodSeconds":30,"dnsPolicy":"ClusterFirst","serviceAccountName":"default",\
        "nodeName":"node-1","schedulerName":"default-scheduler"},"status":{"phase":"Running","message":"step %5$s",\
        "conditions":[{"type":"Ready","status":"True","lastTransitionTime":"%4$s"}],"podIP":"10.244.0.9",\
        "startTime":"%4$s","containerStatuses":[{"name":"main","ready":true,"restartCount":0,"started":true,\
        "image":"registry.example.com/work:1.0","imageID":"","state":{"running":{"startedAt":"%4$s"}}}]}}""";

    private static final String MAP = """
        {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%1$s","namespace":"%2$s","uid":"%3$s",\
        "creationTimestamp":"%4$s"},"data":{"fixed":"from the beginning","step":"%5$s"}}""";

    private static final String EVENT = """
        {"at":"%s","verb":"%s","user":"alice","groups":[],"facts":[]%s}""";

    /** Step t writes row s of pod t - 125 s, and every twentieth step one of the ConfigMap. */
    private static final String APPEND = """
        INSERT INTO event_journal (ordering, persistence_id, sequence_number, writer, write_timestamp, adapter_manifest,
                                   event_ser_id, event_ser_manifest, event_payload)
        SELECT (SELECT max(ordering) FROM event_journal) + row_number() OVER (), id, number, 'generated',
               (extract(epoch FROM now()) * 1000)::bigint, '', 7401, '1',
               convert_to(change || ' ' || id || E'\\n'
                 || format(event, at, CASE change WHEN 'C' THEN 'create' WHEN 'U' THEN 'update' ELSE 'delete' END,
                           CASE WHEN change = 'C' THEN ''
                                WHEN is_pod THEN ',"patch":{"status":{"message":"step ' || number || '"}}'
                                ELSE ',"patch":{"data":{"step":"' || number || '"}}' END) || E'\\n'
                 || format(CASE WHEN is_pod THEN pod ELSE map END, name, namespace, md5(id)::uuid, at, number), 'UTF8')
          FROM (SELECT ?::int AS pods, ?::text AS map_name, ?::text AS pod, ?::text AS map, ?::text AS event,
                       to_char(now() AT TIME ZONE 'UTC', 'YYYY-MM-DD"T"HH24:MI:SS"Z"') AS at OFFSET 0) given,
               LATERAL (SELECT n / 6 AS t, n % 6 AS s, n / 6 - 125 * (n % 6) AS i, n % 6 < 5 AS is_pod
                          FROM generate_series(0, (pods + 500) * 6 - 1) n) step,
               LATERAL (SELECT CASE WHEN is_pod THEN 'work-' || left(md5(map_name || i), 16) ELSE map_name END AS name,
                               CASE WHEN NOT is_pod OR i % 10 = 0 THEN 'shop' WHEN i % 10 <= 5 THEN 'jobs'
                                    ELSE 'team-' || i % 10 END AS namespace,
                               CASE WHEN is_pod THEN s + 1 ELSE t / 20 + 1 END AS number OFFSET 0) object,
               LATERAL (SELECT CASE WHEN is_pod THEN 'pods/' ELSE 'configmaps/' END || namespace || '/' || name AS id,
                               CASE WHEN number = 1 THEN 'C' WHEN is_pod AND s = 4 THEN 'D' ELSE 'U' END AS change) entry
         WHERE CASE WHEN is_pod THEN i >= 0 AND i < pods ELSE t % 20 = 0 END""";

    private GeneratedHistory() {}

    /**
     * Ends the node, appends about so many rows, and starts it again.
     *
     * @param map a new name for the ConfigMap
     */
    public static void append(BenchCluster cluster, int rows, String map) throws IOException, InterruptedException {
        Path database = cluster.data().resolve("database");
        String server =
                Files.readAllLines(database.resolve("data/postmaster.pid")).getFirst();
        cluster.killNodes();
        // The database listens only in its node's network namespace.
        List<String> command = List.of(
                "nsenter",
                "--net=/proc/" + server + "/ns/net",
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                GeneratedHistory.class.getName(),
                database.toString(),
                Integer.toString(rows),
                map);
        Process process = Programs.local(command).inheritIO().start();
        try {
            if (process.waitFor() != 0) {
                throw new IOException("cannot generate the history");
            }
        } finally {
            process.destroy();
        }
        cluster.up();
    }

    /** @param arguments the database's folder, the number of rows, and the name of the ConfigMap */
    public static void main(String[] arguments) throws IOException, SQLException {
        DatabaseAddress address =
                EmbeddedPostgres.running(Path.of(arguments[0])).orElseThrow();
        try (Connection connection =
                        DriverManager.getConnection(address.jdbcUrl(), address.user(), address.password());
                Statement statement = connection.createStatement();
                PreparedStatement append = connection.prepareStatement(APPEND);
                PreparedStatement live = connection.prepareStatement("INSERT INTO live_object VALUES (?)")) {
            // Without the trigger that checks each row and keeps the names of live objects.
            statement.execute("SET session_replication_role = replica");
            append.setInt(1, Integer.parseInt(arguments[1]) / ROWS_A_POD);
            append.setString(2, arguments[2]);
            append.setString(3, POD);
            append.setString(4, MAP);
            append.setString(5, EVENT);
            append.execute();
            live.setString(1, "configmaps/shop/" + arguments[2]);
            live.execute();
            // As after days: autovacuum and checkpoints have seen the rows.
            statement.execute("VACUUM ANALYZE event_journal");
            statement.execute("CHECKPOINT");
        }
    }
}
