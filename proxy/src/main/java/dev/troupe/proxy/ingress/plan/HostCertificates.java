package dev.troupe.proxy.ingress.plan;

import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The Secrets for one host, each as {@code namespace/name}.
 *
 * @param candidates are used if their certificate has the requested name: first those that list the host, then the
 *     others of the Ingresses that serve it
 * @param otherwise is used whatever its names are; null for none
 */
record HostCertificates(List<String> candidates, @Nullable String otherwise) {
    /** @param ingresses the oldest first */
    static HostCertificates of(String host, Collection<IngressRoutes> ingresses) {
        List<IngressRoutes> serving =
                ingresses.stream().filter(each -> each.hosts().contains(host)).toList();
        List<String> listing =
                secrets(ingresses, tls -> tls.hosts().contains(host)).toList();
        Stream<String> unlisted = secrets(serving, tls -> tls.hosts().contains(""));
        return new HostCertificates(
                Stream.concat(listing.stream(), secrets(serving, _ -> true))
                        .distinct()
                        .toList(),
                (host.isEmpty() ? unlisted : Stream.concat(listing.stream(), unlisted))
                        .findFirst()
                        .orElse(null));
    }

    private static Stream<String> secrets(Collection<IngressRoutes> ingresses, Predicate<IngressRoutes.Tls> wanted) {
        return ingresses.stream()
                .flatMap(each -> each.tls().stream())
                .filter(wanted)
                .map(IngressRoutes.Tls::secret);
    }
}
