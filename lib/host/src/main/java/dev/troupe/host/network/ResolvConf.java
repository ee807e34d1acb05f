package dev.troupe.host.network;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * The content of a resolv.conf file.
 *
 * @param servers addresses of name servers
 * @param searches search domains for short names
 * @param options resolver options, as {@code ndots:5}
 */
public record ResolvConf(List<String> servers, List<String> searches, List<String> options) {
    /** The file in which systemd-resolved lists its upstream servers. */
    public static final Path BEHIND_RESOLVED = Path.of("/run/systemd/resolve/resolv.conf");

    /**
     * Files in which local resolvers list their upstream servers: systemd-resolved, NetworkManager with dnsmasq, and
     * Debian's resolvconf. The resolvers themselves listen on a loopback address.
     *
     * @see <a href="https://kubernetes.io/docs/tasks/administer-cluster/dns-debugging-resolution/#known-issues">Known
     *     issues of DNS in Kubernetes</a>
     */
    private static final List<Path> BEHIND_LOOPBACK = List.of(
            BEHIND_RESOLVED, Path.of("/run/NetworkManager/no-stub-resolv.conf"), Path.of("/run/dnsmasq/resolv.conf"));

    public ResolvConf {
        servers = List.copyOf(servers);
        searches = List.copyOf(searches);
        options = List.copyOf(options);
    }

    /** Parses a file as glibc does; ignores unknown lines. */
    public static ResolvConf parse(String text) {
        List<String> servers = new ArrayList<>();
        List<String> searches = new ArrayList<>();
        List<String> options = new ArrayList<>();
        for (String line : text.lines().toList()) {
            List<String> words = List.of(line.strip().split("\\s+"));
            List<String> values = words.subList(1, words.size());
            switch (words.getFirst()) {
                case "nameserver" -> values.stream().limit(1).forEach(servers::add);
                case "search" -> {
                    searches.clear();
                    // systemd-resolved writes only the root domain to say that there is no search domain.
                    values.stream().filter(domain -> !domain.equals(".")).forEach(searches::add);
                }
                case "options" -> options.addAll(values);
                default -> {
                    // Comments, and options of other resolvers.
                }
            }
        }
        return new ResolvConf(servers, searches, options);
    }

    /** Reads the file; the result is empty if it cannot be read. */
    public static ResolvConf read(Path file) {
        try {
            return parse(Files.readString(file));
        } catch (IOException unreadable) {
            return new ResolvConf(List.of(), List.of(), List.of());
        }
    }

    /**
     * Reads the file for use outside the host's own network namespace, as in pods, where loopback addresses do not lead
     * to the host's resolver. If the file has no other servers, returns the upstream servers of the local resolver. The
     * list may be empty.
     */
    public static ResolvConf readForOthers(Path file) {
        return readForOthers(file, BEHIND_LOOPBACK);
    }

    static ResolvConf readForOthers(Path file, List<Path> behindLoopback) {
        ResolvConf own = read(file).withoutLoopback();
        return Stream.concat(
                        Stream.of(own),
                        behindLoopback.stream().map(path -> read(path).withoutLoopback()))
                .filter(found -> !found.servers().isEmpty())
                .findFirst()
                .orElse(own);
    }

    /** The loopback addresses that programs ask. Without a server in the file, the C library asks this machine. */
    public List<String> loopbackServers() {
        return (servers.isEmpty() ? Stream.of("127.0.0.1") : servers.stream())
                .filter(ResolvConf::isLoopback)
                .map(server -> switch (server) {
                    case "0.0.0.0" -> "127.0.0.1";
                    case "::" -> "::1";
                    default -> server;
                })
                .toList();
    }

    private ResolvConf withoutLoopback() {
        return new ResolvConf(
                servers.stream().filter(server -> !isLoopback(server)).toList(), searches, options);
    }

    private static boolean isLoopback(String server) {
        return server.startsWith("127.") || server.equals("::1") || server.equals("0.0.0.0") || server.equals("::");
    }
}
