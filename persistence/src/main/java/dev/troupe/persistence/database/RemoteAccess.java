package dev.troupe.persistence.database;

import dev.troupe.api.Authority;
import java.nio.file.Path;

/**
 * Access from other hosts to an embedded server that several nodes use, only with TLS.
 *
 * @param address the IP address on which it listens
 * @param port its port
 * @param clients the network that may connect, in CIDR notation
 * @param certificate its certificate, PEM
 * @param key the certificate's key, PEM; only its owner can read it
 * @param authority the certificate of the CA, PEM, with which clients verify the server
 * @param networkNamespace the file of the network namespace that has the address
 */
public record RemoteAccess(
        String address, int port, String clients, Path certificate, Path key, Path authority, Path networkNamespace) {

    /** The URL for connections of nodes. */
    String jdbcUrl() {
        return "jdbc:postgresql://" + Authority.of(address, port) + "/postgres?sslmode=verify-full&sslrootcert="
                + authority;
    }
}
