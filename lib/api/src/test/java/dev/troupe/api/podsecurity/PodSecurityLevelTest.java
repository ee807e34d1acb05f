package dev.troupe.api.podsecurity;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.FieldError;
import dev.troupe.api.Json;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PodSecurityLevelTest {
    private static final String GOOD = "'securityContext':{'allowPrivilegeEscalation':false,"
            + "'capabilities':{'drop':['ALL']},'runAsNonRoot':true,'seccompProfile':{'type':'RuntimeDefault'}}";

    private static List<String> violations(PodSecurityLevel level, String spec) {
        return violations(level, PodSecurityVersion.LATEST, spec);
    }

    private static List<String> violations(PodSecurityLevel level, PodSecurityVersion version, String spec) {
        return new PodSecurityStandard(level, version)
                .violations(Json.object(), Json.read(spec.replace('\'', '"'))).stream()
                        .map(PodSecurityViolation::toString)
                        .toList();
    }

    @Test
    void anOrdinaryPodIsBaselineAndNotRestricted() {
        String spec = "{'containers':[{'name':'nginx'}]}";
        assertThat(violations(PodSecurityLevel.BASELINE, spec)).isEmpty();
        assertThat(violations(PodSecurityLevel.RESTRICTED, spec))
                .containsExactly(
                        "allowPrivilegeEscalation != false (container \"nginx\" must set"
                                + " securityContext.allowPrivilegeEscalation=false)",
                        "unrestricted capabilities (container \"nginx\" must set"
                                + " securityContext.capabilities.drop=[\"ALL\"])",
                        "runAsNonRoot != true (pod or container \"nginx\" must set"
                                + " securityContext.runAsNonRoot=true)",
                        "seccompProfile (pod or container \"nginx\" must set securityContext.seccompProfile.type to"
                                + " \"RuntimeDefault\" or \"Localhost\")");
    }

    @Test
    void aPodThatSaysAllOfItIsRestricted() {
        assertThat(violations(PodSecurityLevel.RESTRICTED, "{'containers':[{'name':'a'," + GOOD + "}]}"))
                .isEmpty();
    }

    /** What each level says of a pod with one more field; nothing where it allows it. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'hostNetwork':true,'hostPID':true | host namespaces (hostNetwork=true, hostPID=true) | yes
            'volumes':[{'name':'v','nfs':{}}] | restricted volume types (volume "v" uses restricted volume type "nfs") | no
            'volumes':[{'name':'v','secret':{}}] | | no
            'securityContext':{'sysctls':[{'name':'kernel.msgmax'}]} | forbidden sysctls (kernel.msgmax) | yes
            'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_rmem'}]} | | yes
            'securityContext':{'runAsUser':0} | runAsUser=0 (pod must not set runAsUser=0) | no
            'securityContext':{'seLinuxOptions':{'type':'spc_t'}} | seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t") | yes
            """)
    void fieldsOfThePod(String field, String violation, String baselineToo) {
        String spec = "{'containers':[{'name':'a'," + GOOD + "}]," + field + "}";
        List<String> expected = violation == null ? List.of() : List.of(violation);
        assertThat(violations(PodSecurityLevel.RESTRICTED, spec)).isEqualTo(expected);
        assertThat(violations(PodSecurityLevel.BASELINE, spec))
                .isEqualTo(baselineToo.equals("yes") ? expected : List.of());
        assertThat(violations(PodSecurityLevel.PRIVILEGED, spec)).isEmpty();
    }

    @Test
    void eachLevelHasItsWordsForHostPaths() {
        String spec = "{'containers':[{'name':'a'," + GOOD + "}],'volumes':[{'name':'v','hostPath':{'path':'/'}}]}";
        assertThat(violations(PodSecurityLevel.BASELINE, spec)).containsExactly("hostPath volumes (volume \"v\")");
        assertThat(violations(PodSecurityLevel.RESTRICTED, spec))
                .containsExactly("restricted volume types (volume \"v\" uses restricted volume type \"hostPath\")");
    }

    @Test
    void fieldsOfContainers() {
        String spec = "{'initContainers':[{'name':'i','securityContext':{'privileged':true}}],"
                + "'containers':[{'name':'a','ports':[{'hostPort':80}],"
                + "'securityContext':{'privileged':true,'capabilities':{'add':['NET_ADMIN','CHOWN']}}}],"
                + "'ephemeralContainers':[{'name':'e','livenessProbe':{'httpGet':{'host':'10.0.0.1'}}}]}";
        assertThat(violations(PodSecurityLevel.BASELINE, spec))
                .containsExactly(
                        "non-default capabilities (container \"a\" must not include \"NET_ADMIN\" in"
                                + " securityContext.capabilities.add)",
                        "hostPort (container \"a\" uses hostPort 80)",
                        "probe or lifecycle host (container \"e\" uses probe or lifecycle host \"10.0.0.1\")",
                        "privileged (containers \"i\", \"a\" must not set securityContext.privileged=true)");
    }

    @Test
    void aPodWithUsersOfItsOwnMayRunAsRoot() {
        JsonNode spec = Json.read(("{'hostUsers':false,'containers':[{'name':'a'," + GOOD + "}]}")
                .replace('\'', '"')
                .replace("\"runAsNonRoot\":true", "\"runAsUser\":0"));
        assertThat(PodSecurityLevel.RESTRICTED.violations(Json.object(), spec, PodSecurityVersion.LATEST))
                .isEmpty();
    }

    /** In which release a field or check came; the pod violates nothing else. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            baseline   | 26 | 27 | 'securityContext':{'sysctls':[{'name':'net.ipv4.ip_local_reserved_ports'}]}
            baseline   | 28 | 29 | 'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_keepalive_time'}]}
            baseline   | 31 | 32 | 'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_wmem'}]}
            baseline   | 36 | 37 | 'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_notsent_lowat'}]}
            baseline   | 36 | 37 | 'securityContext':{'sysctls':[{'name':'net.ipv4.tcp_slow_start_after_idle'}]}
            baseline   | 30 | 31 | 'securityContext':{'seLinuxOptions':{'type':'container_engine_t'}}
            restricted | 34 | 35 | 'hostUsers':false,'securityContext':{'runAsUser':0}
            restricted | 23 | 22 | 'securityContext':{'runAsUser':0}
            """)
    void releasesHaveTheirOwnChecks(String level, int forbids, int allows, String field) {
        String spec = "{'containers':[{'name':'a'," + GOOD + "}]," + field + "}";
        PodSecurityLevel checked = PodSecurityLevel.of(level).orElseThrow();
        assertThat(violations(checked, new PodSecurityVersion(forbids), spec)).hasSize(1);
        assertThat(violations(checked, new PodSecurityVersion(allows), spec)).isEmpty();
    }

    @Test
    void restrictionsOfLinuxDoNotApplyToWindows() {
        String spec = "{'os':{'name':'windows'},'securityContext':{'runAsNonRoot':true,"
                + "'windowsOptions':{'hostProcess':true}},'containers':[{'name':'a'}]}";
        assertThat(violations(PodSecurityLevel.RESTRICTED, spec))
                .containsExactly("hostProcess (pod must not set securityContext.windowsOptions.hostProcess=true)");
        assertThat(violations(PodSecurityLevel.RESTRICTED, new PodSecurityVersion(24), spec))
                .hasSize(4);
    }

    @Test
    void labelsSelectLevelsAndReleases() {
        PodSecurityPolicy policy = PodSecurityPolicy.of(Map.of(
                "pod-security.kubernetes.io/enforce", "baseline",
                "pod-security.kubernetes.io/enforce-version", "v1.30",
                "pod-security.kubernetes.io/warn", "strict",
                "pod-security.kubernetes.io/audit-version", "1.30"));
        assertThat(policy.enforce()).hasToString("baseline:v1.30");
        assertThat(policy.warn()).isEqualTo(PodSecurityStandard.PRIVILEGED);
        assertThat(policy.errors())
                .extracting(FieldError::message)
                .containsExactly(
                        "metadata.labels[pod-security.kubernetes.io/audit-version]: Invalid value: \"1.30\": "
                                + "must be \"latest\" or \"v1.x\"",
                        "metadata.labels[pod-security.kubernetes.io/warn]: Invalid value: \"strict\": "
                                + "must be one of privileged, baseline, restricted");
    }

    @Test
    void levelsHaveTheNamesOfLabels() {
        assertThat(PodSecurityLevel.of("baseline")).contains(PodSecurityLevel.BASELINE);
        assertThat(PodSecurityLevel.of("BASELINE")).isEmpty();
    }
}
