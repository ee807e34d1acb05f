package dev.troupe.persistence.replication.raft;

import dev.troupe.testkit.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.RaftConfigKeys;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.proto.RaftProtos.RaftPeerRole;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.rpc.SupportedRpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.NetUtils;
import org.apache.ratis.util.TimeDuration;

/** Servers of Ratis without any of Troupe's corrections. */
final class PlainRatis implements AutoCloseable {
    static final RaftGroupId GROUP = RaftGroupId.randomId();

    /** An election timeout that no test reaches. */
    static final int NEVER = 3_600_000;

    /** The state machine fails to apply this command. */
    static final String BAD = "bad";

    private final Path directory;
    private final List<RaftServer> servers = new ArrayList<>();
    private RpcType transport = SupportedRpcType.GRPC;

    PlainRatis(Path directory) {
        this.directory = directory;
    }

    static RaftPeer peer(String name) {
        return RaftPeer.newBuilder()
                .setId(name)
                .setAddress("127.0.0.1:" + FreePorts.next())
                .build();
    }

    static RaftPeer listener(RaftPeer peer) {
        return RaftPeer.newBuilder(peer).setStartupRole(RaftPeerRole.LISTENER).build();
    }

    /** For the servers that start from now on. */
    void use(RpcType other) {
        transport = other;
    }

    /** Starts the first of the members, with the log that it has had. The timeouts of elections are in milliseconds. */
    RaftServer.Division start(int firstTimeout, int laterTimeout, RaftPeer... members) throws IOException {
        RaftPeer own = members[0];
        RaftProperties properties = new RaftProperties();
        RaftConfigKeys.Rpc.setType(properties, transport);
        GrpcConfigKeys.Server.setLeaderOutstandingAppendsMax(properties, 1);
        GrpcConfigKeys.Server.setHost(properties, "127.0.0.1");
        GrpcConfigKeys.Server.setPort(
                properties, NetUtils.createSocketAddr(own.getAddress()).getPort());
        RaftServerConfigKeys.setStorageDir(
                properties, List.of(directory.resolve(own.getId().toString()).toFile()));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMin(properties, millis(firstTimeout));
        RaftServerConfigKeys.Rpc.setFirstElectionTimeoutMax(properties, millis(firstTimeout + 1));
        RaftServerConfigKeys.Rpc.setTimeoutMin(properties, millis(laterTimeout));
        RaftServerConfigKeys.Rpc.setTimeoutMax(properties, millis(laterTimeout + 1));
        RaftServerConfigKeys.Read.setOption(properties, RaftServerConfigKeys.Read.Option.LINEARIZABLE);
        RaftServerConfigKeys.Log.setPurgeGap(properties, 1);
        RaftServerConfigKeys.Log.setLogMetadataEnabled(
                properties, false); // so that only commands move the commit index
        RaftServer server = RaftServer.newBuilder()
                .setServerId(own.getId())
                .setGroup(RaftGroup.valueOf(GROUP, members))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setStateMachine(new Echo())
                .setProperties(properties)
                .build();
        servers.add(server);
        server.start();
        return server.getDivision(GROUP);
    }

    private static TimeDuration millis(int millis) {
        return TimeDuration.valueOf(millis, TimeUnit.MILLISECONDS);
    }

    static CompletableFuture<RaftClientReply> send(RaftServer.Division to, RaftClientRequest.Type type, String text)
            throws IOException {
        return to.getRaftServer()
                .submitClientRequestAsync(RaftClientRequest.newBuilder()
                        .setClientId(ClientId.randomId())
                        .setServerId(to.getId())
                        .setGroupId(GROUP)
                        .setMessage(Message.valueOf(text))
                        .setType(type)
                        .build());
    }

    @Override
    public void close() throws IOException {
        for (RaftServer server : servers) {
            server.close();
        }
    }

    private static final class Echo extends BaseStateMachine {
        @Override
        public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
            return transaction
                            .getLogEntry()
                            .getStateMachineLogEntry()
                            .getLogData()
                            .toStringUtf8()
                            .equals(BAD)
                    ? CompletableFuture.failedFuture(new IOException("cannot apply it"))
                    : super.applyTransaction(transaction);
        }

        @Override
        public CompletableFuture<Message> query(Message question) {
            return CompletableFuture.completedFuture(question);
        }
    }
}
