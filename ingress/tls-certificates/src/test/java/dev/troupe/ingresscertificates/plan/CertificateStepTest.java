package dev.troupe.ingresscertificates.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.protocol.network.Gateways;
import dev.troupe.protocol.object.StoredObject;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** From Ingresses and Gateways to the decisions about their certificates. */
final class CertificateStepTest {
    private static final Instant NOW = Instant.parse("2026-01-01T00:00:00Z");
    private static final String SERVER = "https://acme.example/dir";
    private static final CertificateSettings WITHOUT = CertificateSettings.from(ConfigFactory.load());
    private static final CertificateSettings WITH = settings(SERVER);

    private static CertificateSettings settings(String server) {
        return new CertificateSettings(server, "", "", Duration.ZERO, WITHOUT.privateDomains(), 80);
    }

    private static StoredObject object(String resource, String name, String issuer, String spec) {
        String[] parts = name.split("/", -1);
        return StoredObject.of(new ResourceKey(resource, parts[0], parts[1]), (ObjectNode)
                Json.read("""
                {'apiVersion': 'v1', 'kind': 'Any', 'spec': {%s},
                 'metadata': {'namespace': '%s', 'name': '%s', 'annotations': {'troupe.dev/issuer': '%s'}}}""".formatted(spec, parts[0], parts[1], issuer).replace('\'', '"')));
    }

    private static StoredObject ingress(String name, String issuer, String... hosts) {
        String rules = Stream.of(hosts).map(host -> "{'host': '" + host + "'}").collect(Collectors.joining(","));
        return object(Resources.INGRESSES, name, issuer, "'rules': [" + rules + "]");
    }

    private static String decide(CertificateSettings settings, @Nullable Issued present, StoredObject... sites) {
        return decide(settings, false, present, sites);
    }

    /** About the first object. */
    private static String decide(
            CertificateSettings settings, boolean certManager, @Nullable Issued present, StoredObject... all) {
        Map<Boolean, List<StoredObject>> isRoute = Stream.of(all)
                .collect(Collectors.partitioningBy(each -> each.key().resource().equals(Gateways.HTTP_ROUTES)));
        HostClaims claims = new HostClaims(
                isRoute.getOrDefault(false, List.of()), isRoute.getOrDefault(true, List.of()), _ -> "", Map.of());
        Wanted wanted = Wanted.of(List.of(all[0]), certManager, settings).getFirst();
        CertificateStep step = CertificateStep.decide(
                wanted, present != null, present, new CertificateStep.Facts(settings, claims, "ca", NOW));
        return step instanceof CertificateStep.Keep keep
                ? keep.state().reason()
                : step.getClass().getSimpleName();
    }

    private static Issued issued(String issuer, int ageDays) {
        Instant from = NOW.minus(Duration.ofDays(ageDays));
        return new Issued(issuer, List.of("a.example.com"), from, from.plus(Duration.ofDays(90)), "");
    }

    @Test
    void theIssuerFollowsTheSettingTheNameAndTheAnnotation() {
        assertThat(decide(WITHOUT, null, ingress("n/a", "", "a.example.com"))).isEqualTo("Ignore");
        assertThat(decide(WITHOUT, null, ingress("n/a", "auto", "a.example.com")))
                .isEqualTo("Sign");
        assertThat(decide(WITHOUT, null, ingress("n/a", "acme", "a.example.com")))
                .isEqualTo("NoAcmeServer");
        assertThat(decide(WITH, null, ingress("n/a", "", "a.example.com"))).isEqualTo("Order");
        assertThat(decide(WITH, null, ingress("n/a", "", "a.internal"))).isEqualTo("Sign");
        assertThat(decide(WITH, null, ingress("n/a", "acme", "a.internal"))).isEqualTo("Order");
        assertThat(Wanted.of(List.of(ingress("n/a", "none", "a.example.com")), false, WITH))
                .isEmpty();
    }

    @Test
    void refusesWhatCannotBeIssued() {
        String[] many =
                IntStream.rangeClosed(0, 100).mapToObj(i -> i + ".example.com").toArray(String[]::new);
        assertThat(List.of(
                        ingress("n/a", "acme", "*.example.com"),
                        ingress("n/a", "letsencrypt", "a.example.com"),
                        ingress("n/a", "auto"),
                        ingress("n/a", "auto", many)))
                .allSatisfy(ingress -> assertThat(decide(WITH, null, ingress)).isEqualTo("InvalidRequest"));
        assertThatThrownBy(() -> settings("http://acme.example"))
                .hasMessageContaining("troupe.certificates.acme-server");
    }

    @Test
    void renewsAfterTwoThirdsAndForOtherHostsOrAnotherServer() {
        StoredObject ingress = ingress("n/a", "", "a.example.com");
        assertThat(decide(WITH, issued(SERVER, 59), ingress)).isEqualTo("Issued");
        assertThat(decide(WITH, issued(SERVER, 60), ingress)).isEqualTo("Order");
        assertThat(decide(WITH, issued("https://staging.example", 1), ingress)).isEqualTo("Order");
        assertThat(decide(WITH, issued(SERVER, 1), ingress("n/a", "", "b.example.com")))
                .isEqualTo("Order");
    }

    @Test
    void aLostSettingDoesNotTurnAPublicCertificateIntoAPrivateOne() {
        StoredObject ingress = ingress("n/a", "auto", "a.example.com");
        assertThat(decide(WITHOUT, issued(SERVER, 1), ingress)).isEqualTo("Issued");
        assertThat(decide(WITHOUT, issued(SERVER, 70), ingress)).isEqualTo("NoAcmeServer");
    }

    @Test
    void besideCertManagerOnlyEarlierCertificatesAreRenewed() {
        StoredObject ingress = ingress("n/a", "", "a.example.com");
        assertThat(decide(WITH, true, null, ingress)).isEqualTo("Ignore");
        assertThat(decide(WITH, true, issued(SERVER, 70), ingress)).isEqualTo("Order");
    }

    @Test
    void hostsOfOtherNamespacesAreRefusedAlsoThroughWildcardsAndRoutes() {
        StoredObject exact = ingress("n/a", "cluster-ca", "a.example.com");
        String route = "'hostnames': ['a.example.com'], 'parentRefs': [{'name': 'g', 'namespace': '%s'}]";
        assertThat(List.of(
                        ingress("m/b", "", "*.example.com"),
                        object(Gateways.GATEWAYS, "m/g", "", "'listeners': [{'hostname': '*.example.com'}]"),
                        object(Gateways.HTTP_ROUTES, "n/r", "", route.formatted("m"))))
                .allSatisfy(
                        other -> assertThat(decide(WITH, null, exact, other)).isEqualTo("HostOfOtherNamespace"));
        assertThat(decide(WITH, null, ingress("m/b", "cluster-ca", "*.example.com"), exact))
                .isEqualTo("HostOfOtherNamespace");
        assertThat(decide(
                        WITH,
                        null,
                        exact,
                        object(Gateways.HTTP_ROUTES, "m/r", "", route.formatted("n")),
                        ingress("m/b", "", "b.example.com")))
                .isEqualTo("Sign");
    }

    @Test
    void ingressesOfOneNamespaceShareTheCertificateOfAHost() {
        StoredObject named =
                object(Resources.INGRESSES, "n/c", "", "'tls': [{'hosts': ['c.example.com'], 'secretName': 'own'}]");
        List<StoredObject> all = List.of(
                ingress("n/a", "", "a.example.com", "c.example.com", "*.example.org", "a.internal"),
                ingress("n/b", "", "a.example.com"),
                named);
        assertThat(certificates(WITH, all))
                .containsExactly(
                        "a-troupe-tls[a.example.com]", "own[c.example.com]", "a-troupe-private-tls[a.internal]");
    }

    private static List<String> certificates(CertificateSettings settings, List<StoredObject> sites) {
        return PrivateHosts.separate(Wanted.of(sites, false, settings), _ -> Optional.empty(), settings).stream()
                .map(wanted -> wanted.secret().name() + wanted.hosts())
                .toList();
    }

    private static StoredObject named(String name, String issuer, String... hosts) {
        String tls = "'tls': [{'secretName': 'own', 'hosts': ['" + String.join("','", hosts) + "']}]";
        return object(Resources.INGRESSES, name, issuer, tls);
    }

    @Test
    void everyKindOfPrivateHostLeavesTheOrder() {
        String hosts =
                "nas a.lan *.lan a.local a.home.arpa a.test a.example a.invalid a.home a.corp a.localdomain a.fritz.box";
        for (String host : hosts.split(" ", -1)) {
            assertThat(certificates(WITH, List.of(named("n/a", "", "a.example.com", host))))
                    .containsExactly("own[a.example.com]", "a-troupe-private-tls[" + host + ']');
        }
        assertThat(List.of("lan.example.com", "a.co.uk", "a.co.za", "a.dev", "a.duckdns.org", "a.xn--p1ai"))
                .noneMatch(WITH::isPrivate);
    }

    @Test
    void hostsStayTogetherWhereOneIssuerSignsThemAll() {
        List<String> together = List.of("own[a.example.com, a.lan]");
        assertThat(certificates(WITH, List.of(named("n/a", "acme", "a.example.com", "a.lan"))))
                .isEqualTo(together);
        assertThat(certificates(WITH, List.of(named("n/a", "cluster-ca", "a.example.com", "a.lan"))))
                .isEqualTo(together);
        assertThat(certificates(WITHOUT, List.of(named("n/a", "auto", "a.example.com", "a.lan"))))
                .isEqualTo(together);
    }

    @Test
    void theAnnotationAcmePublishesNoPrivateHostOfAnotherIngress() {
        assertThat(certificates(WITH, List.of(named("n/a", "acme", "a.lan"), named("n/b", "", "b.lan"))))
                .containsExactly("own[a.lan]", "b-troupe-private-tls[b.lan]");
    }

    @Test
    void aServerKeepsAnUnknownTopLevelDomainThatItHasSigned() {
        Issued signed = new Issued(SERVER, List.of("a.corp"), NOW, NOW.plus(Duration.ofDays(90)), "");
        assertThat(decide(WITH, signed, ingress("n/a", "", "a.corp"))).isEqualTo("Issued");
        assertThat(decide(WITH, null, ingress("n/a", "", "a.corp"))).isEqualTo("Sign");
    }

    @Test
    void theServersWindowMovesTheRenewalButNotIntoTheLastTenth() {
        StoredObject ingress = ingress("n/a", "", "a.example.com");
        Instant far = NOW.plus(Duration.ofDays(365));
        assertThat(decide(WITH, issued(SERVER, 1).renewedAt(NOW), ingress)).isEqualTo("Order");
        assertThat(decide(WITH, issued(SERVER, 80).renewedAt(far), ingress)).isEqualTo("Issued");
        assertThat(decide(WITH, issued(SERVER, 81).renewedAt(far), ingress)).isEqualTo("Order");
        assertThatThrownBy(() -> new RenewalWindow(NOW, NOW, "")).hasMessageContaining("is empty");
    }

    @Test
    void farWildcardsAndHostsWithoutRulesClaimNothing() {
        assertThat(decide(
                        WITH,
                        null,
                        ingress("n/a", "", "a.example.com"),
                        ingress("m/a", "", "*.com"),
                        object(Gateways.GATEWAYS, "m/g", "", "'listeners': [{'hostname': '*.com'}]"),
                        object(
                                Resources.INGRESSES,
                                "m/b",
                                "",
                                "'rules': [{'host': 'b'}], 'tls': [{'hosts': ['a.example.com']}]")))
                .isEqualTo("Order");
    }

    @Test
    void aSecretDoesNotMakeItsNamespaceTheHolder() {
        assertThat(decide(
                        WITH,
                        issued(SERVER, 70),
                        ingress("n/a", "", "a.example.com"),
                        ingress("m/a", "", "a.example.com")))
                .isEqualTo("HostOfOtherNamespace");
    }
}
