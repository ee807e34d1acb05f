package dev.troupe.apicommands.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.api.Json;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RemoteNodesTest {
    @ParameterizedTest
    @CsvSource({
        "btrfs resting,Bound,n1,true",
        "plain migrating,Bound,n1,true",
        "plain resting,Bound,n1,false",
        "btrfs frozen,Bound,n1,false",
        "xfs resting,Bound,n1,false",
        "btrfs resting,Released,n1,false",
        "btrfs resting,Bound,n2,false"
    })
    void findsTheClaimsWhoseVolumesNeedTheBtrfsPoolOfANode(String place, String phase, String home, boolean isFound) {
        JsonNode node = Json.read("""
                {"metadata": {"name": "n1", "annotations": {"local.troupe.dev/volume-places": "pv %s"}},
                 "status": {"declaredFeatures": ["TroupeClusterVersion6"]}}""".formatted(place));
        JsonNode volumes = Json.read("""
                {"items": [{"metadata": {"name": "pv"}, "status": {"phase": "%s"},
                  "spec": {"claimRef": {"namespace": "shop", "name": "data"}, "nodeAffinity": {"required": {"nodeSelectorTerms": [
                    {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": ["%s"]}]}]}}}}]}""".formatted(phase, home));
        assertThat(RemoteNodes.claimsInPool(node, volumes)).isEqualTo(isFound ? List.of("shop/data") : List.of());
    }
}
