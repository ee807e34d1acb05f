package dev.troupe.persistence.support;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.persistence.database.DatabaseAddress;
import java.util.Map;

/** Configurations of actor systems for tests. */
public final class TestSystem {
    private TestSystem() {}

    /** A single node whose journal is in this database. */
    public static Config local(DatabaseAddress database) {
        return ConfigFactory.parseMap(Map.of(
                        "database", database.jdbcUrl(), "user", database.user(), "password", database.password()))
                .atPath("troupe.persistence")
                .withFallback(embedded());
    }

    /** A single node with an embedded database, for which the caller names a directory. */
    public static Config embedded() {
        return ConfigFactory.parseString("""
                        pekko {
                          loglevel = WARNING
                          loggers = ["org.apache.pekko.event.slf4j.Slf4jLogger"]
                          persistence.journal.plugin = troupe.journal
                          persistence.snapshot-store.plugin = troupe.snapshot-store
                        }
                        """).withFallback(ConfigFactory.load());
    }

    /** A node of a cluster on 127.0.0.1. */
    public static Config clustered(DatabaseAddress database, int port, int seedPort) {
        return ConfigFactory.parseString("""
                        pekko {
                          actor.provider = cluster
                          remote.artery.canonical { hostname = "127.0.0.1", port = %d }
                          cluster {
                            seed-nodes = ["pekko://troupe@127.0.0.1:%d"]
                            downing-provider-class = "org.apache.pekko.cluster.sbr.SplitBrainResolverProvider"
                            jmx.enabled = off
                          }
                          # The other nodes are dead when a test ends; nobody takes leave of them.
                          coordinated-shutdown.phases {
                            cluster-leave.timeout = 1s
                            cluster-exiting.timeout = 1s
                            cluster-exiting-done.timeout = 1s
                          }
                        }
                        """.formatted(port, seedPort)).withFallback(local(database));
    }
}
