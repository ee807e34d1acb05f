package dev.troupe.api.validation.pod;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Kinds;
import dev.troupe.api.defaults.AppArmorAnnotations;
import dev.troupe.api.defaults.Defaults;
import dev.troupe.api.validation.Validation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ProfileAnnotationsTest {
    private static final KindDefinition PODS = Kinds.builtIn().get("pods");

    private static ObjectNode pod(String key, String value) {
        ObjectNode pod = (ObjectNode) Json.read("""
            {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p","namespace":"n"},"spec":{"containers":[
             {"name":"a","image":"i"},
             {"name":"b","image":"i","securityContext":{"appArmorProfile":{"type":"Localhost","localhostProfile":"x"}}}]}}""");
        Json.child(pod, "metadata").putObject("annotations").put(key, value);
        Defaults.apply(PODS, pod);
        return pod;
    }

    @ParameterizedTest
    @CsvSource({
        "c, unconfined, container not found",
        "a, other, invalid AppArmor profile name",
        "b, unconfined, apparmor type in annotation and field must match",
        "b, localhost/y, apparmor profile in annotation and field must match"
    })
    void refusesAnAppArmorAnnotationThatDoesNotFit(String container, String profile, String error) {
        assertThat(Validation.create(PODS, pod(AppArmorAnnotations.PREFIX + container, profile)))
                .singleElement()
                .asString()
                .contains(error);
    }

    @Test
    void refusesAnUnknownSeccompProfile() {
        String key = "seccomp.security.alpha.kubernetes.io/pod";
        assertThat(Validation.create(PODS, pod(key, "docker/default"))).isEmpty();
        assertThat(Validation.create(PODS, pod(key, "other")))
                .singleElement()
                .asString()
                .contains("must be a valid seccomp profile");
    }

    @Test
    void workloadsOfEarlierReleasesGoOn() {
        ObjectNode stored = pod(AppArmorAnnotations.PREFIX + "c", "unconfined");
        assertThat(ProfileAnnotations.added(PODS, stored, stored)).isEmpty();
        assertThat(ProfileAnnotations.added(PODS, pod("a", "b"), stored)).hasSize(1);

        Json.child(stored, "metadata").putArray("ownerReferences").addObject().put("controller", true);
        assertThat(ProfileAnnotations.check(PODS, stored)).isEmpty();
    }
}
