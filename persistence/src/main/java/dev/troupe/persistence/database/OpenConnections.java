package dev.troupe.persistence.database;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.postgresql.jdbc.PgConnection;
import org.postgresql.util.HostSpec;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All connections to database servers, so that those to a failed machine can be closed at once. A machine that loses
 * power closes no connections, and queries to it would wait for the full socket timeout.
 */
final class OpenConnections {
    private static final Logger LOG = LoggerFactory.getLogger(OpenConnections.class);

    private final Duration timeout;
    private final Set<PgConnection> all = ConcurrentHashMap.newKeySet();

    /**
     * @param timeout how long a running machine may take to accept a connection
     */
    OpenConnections(Duration timeout) {
        this.timeout = timeout;
    }

    /** Records the connection until it is closed. */
    Connection opened(Connection connection) throws SQLException {
        all.removeIf(OpenConnections::closed);
        all.add(connection.unwrap(PgConnection.class));
        return connection;
    }

    /**
     * Closes all connections to the server of an unresponsive connection, if its machine accepts no connection either.
     *
     * @param connection the driver's own connection; the driver may have closed it already
     */
    void unanswered(Connection connection) throws SQLException {
        HostSpec server = server((PgConnection) connection);
        if (accepts(server)) {
            return;
        }
        LOG.warn("{} accepts no connections; closing all existing ones", server);
        for (PgConnection other : all) {
            if (server(other).equals(server)) {
                // Runs on this thread, because it only closes the socket and does not wait.
                other.abort(Runnable::run);
            }
        }
    }

    private boolean accepts(HostSpec server) {
        try (Socket socket = new Socket()) {
            socket.connect(
                    new InetSocketAddress(server.getHost(), server.getPort()), Math.toIntExact(timeout.toMillis()));
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static HostSpec server(PgConnection connection) {
        return connection.getQueryExecutor().getHostSpec();
    }

    private static boolean closed(PgConnection connection) {
        try {
            return connection.isClosed();
        } catch (SQLException e) {
            return true;
        }
    }
}
