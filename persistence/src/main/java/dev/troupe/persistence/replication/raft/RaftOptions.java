package dev.troupe.persistence.replication.raft;

import dev.troupe.persistence.replication.ReplicationSettings;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.client.RaftClientConfigKeys;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.util.SizeInBytes;
import org.apache.ratis.util.TimeDuration;

/** The settings of Ratis. Its defaults are for large file stores on machines of their own. */
public final class RaftOptions {
    /** The largest command. */
    public static final int MAX_ENTRY_BYTES = 8_000_000;

    /** The size at which a file of the log is closed. */
    public static final int SEGMENT_BYTES = 4 << 20;

    static final SizeInBytes ENTRY_BUFFER = SizeInBytes.valueOf("8MB");

    private static final String NETTY = "org.apache.ratis.thirdparty.io.netty.";

    /** Held, because the JDK forgets the level of a logger that nothing refers to. */
    private static final java.util.logging.Logger GRPC_LOG = java.util.logging.Logger.getLogger("org.apache.ratis");

    static {
        GRPC_LOG.setLevel(java.util.logging.Level.SEVERE);
        // Ratis has its own copy of Netty. Native libraries would be unpacked to /tmp, where programs may be forbidden.
        System.setProperty(NETTY + "transport.noNative", "true");
        System.setProperty(NETTY + "handler.ssl.noOpenSsl", "true");
        System.setProperty(NETTY + "leakDetection.level", "disabled");
        System.setProperty(NETTY + "jfr.enabled", "false");
        System.setProperty(NETTY + "eventLoopThreads", "2");
        System.setProperty(NETTY + "allocator.maxOrder", "7");
    }

    private final ReplicationSettings settings;
    private final Parameters tls;

    /** @throws IOException if the node's certificate cannot be read */
    public RaftOptions(ReplicationSettings settings) throws IOException {
        this.settings = settings;
        this.tls = MemberTls.parameters(settings.certificates());
    }

    ReplicationSettings settings() {
        return settings;
    }

    Parameters tls() {
        return tls;
    }

    RaftProperties client() {
        RaftProperties properties = new RaftProperties();
        // Each request has a shorter limit of its own.
        RaftClientConfigKeys.Rpc.setRequestTimeout(properties, time(30_000));
        GrpcConfigKeys.setMessageSizeMax(properties, SizeInBytes.valueOf("16MB"));
        return properties;
    }

    RaftProperties server() {
        RaftProperties properties = client();
        RaftConfigKeys.Rpc.setType(properties, new QuietGrpc());
        GrpcConfigKeys.Server.setHost(properties, settings.host());
        GrpcConfigKeys.Server.setPort(properties, settings.port());
        // Heartbeats do not wait behind large entries. MemberUpkeep ends the lead of a member whose entries do not
        // arrive.
        GrpcConfigKeys.Server.setHeartbeatChannel(properties, true);
        // The thread that sends heartbeats would block with a second request if the first one filled the connection.
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 1);
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(settings.directory().toFile()));
        elections(properties);
        log(properties);
        return properties;
    }

    private void elections(RaftProperties properties) {
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, time(750));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, time(1250));
        RaftServerConfigKeys.Rpc.setRequestTimeout(properties, time(3000));
        RaftServerConfigKeys.LeaderElection.setLeaderStepDownWaitTime(properties, time(2000));
        RaftServerConfigKeys.Log.Appender.setRetryPolicy(properties, "10ms,10, 250ms," + Integer.MAX_VALUE / 2);
        RaftServerConfigKeys.setStagingTimeout(properties, time(5000));
        RaftServerConfigKeys.setSleepDeviationThreshold(properties, time(300));
        // The applier recognises repetitions.
        RaftServerConfigKeys.RetryCache.setExpiryTime(properties, TimeDuration.ONE_SECOND);
    }

    private static void log(RaftProperties properties) {
        RaftServerConfigKeys.Log.setSegmentSizeMax(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setPreallocatedSize(properties, SizeInBytes.valueOf(SEGMENT_BYTES));
        RaftServerConfigKeys.Log.setSegmentCacheNumMax(properties, 1);
        RaftServerConfigKeys.Log.setSegmentCacheSizeMax(properties, SizeInBytes.valueOf(3L * SEGMENT_BYTES));
        RaftServerConfigKeys.Log.Appender.setBufferByteLimit(properties, ENTRY_BUFFER);
        RaftServerConfigKeys.Log.setWriteBufferSize(
                properties, SizeInBytes.valueOf(ENTRY_BUFFER.getSize() + Long.BYTES));
        RaftServerConfigKeys.Log.Appender.setWaitTimeMin(properties, TimeDuration.ZERO);
        // A record of each commit would double the flushes. QuietGrpc tells the followers instead.
        RaftServerConfigKeys.Log.setLogMetadataEnabled(properties, false);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        // The database is the snapshot, and a member copies it by itself.
        RaftServerConfigKeys.Log.Appender.setInstallSnapshotEnabled(properties, false);
    }

    private TimeDuration time(long millis) {
        return TimeDuration.valueOf(settings.scale().millis(millis).toMillis(), TimeUnit.MILLISECONDS);
    }
}
