package dev.troupe.resource.quota.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.api.quota.Quota;
import dev.troupe.protocol.object.StoredObject;
import java.time.Instant;
import org.junit.jupiter.api.Test;

final class DeviceQuotaTest {
    private static final Instant NOW = Instant.EPOCH;
    private static final String DEVICES = "gpu.deviceclass.resource.k8s.io/devices";
    private static final String EXTENDED = "requests.example.com/gpu";
    private static final String FOR_POD = """
            ,'annotations':{'resource.kubernetes.io/extended-resource-claim':'true'},
            'ownerReferences':[{'kind':'Pod','name':'web','uid':'web','controller':true}]""";

    private final NamespaceLedger ledger = new NamespaceLedger(0);
    private long revision;

    private static ObjectNode tree(String name, String metadata, String spec) {
        String text =
                "{'apiVersion':'v1','kind':'K','metadata':{'name':'%s','namespace':'default','uid':'%s'%s},'spec':%s}"
                        .formatted(name, name, metadata, spec);
        return (ObjectNode) Json.read(text.replace('\'', '"'));
    }

    private ResourceKey put(String resource, String name, String metadata, String spec) {
        ResourceKey key = new ResourceKey(resource, resource.equals(Resources.DEVICE_CLASSES) ? "" : "default", name);
        ledger.put(StoredObject.of(key, tree(name, metadata, spec)).at(++revision), NOW);
        return key;
    }

    private static String exactly(int count) {
        return "{'devices':{'requests':[{'exactly':{'deviceClassName':'gpu','count':" + count + "}}]}}";
    }

    @Test
    void aClaimCountsWithTheMostThatItCanGet() {
        put(Resources.RESOURCE_QUOTAS, "q", "", "{'hard':{'" + DEVICES + "':'34'}}");
        put(Resources.RESOURCE_CLAIMS, "a", "", """
                {'devices':{'requests':[{'exactly':{'deviceClassName':'gpu','count':1}},{'firstAvailable':[
                {'deviceClassName':'gpu','allocationMode':'All'},{'deviceClassName':'gpu','count':2}]}]}}""");
        ResourceKey next = new ResourceKey(Resources.RESOURCE_CLAIMS, "default", "b");
        assertThat(ledger.charge(next, tree("b", "", exactly(2)), NOW, NOW).refusal())
                .isEqualTo(
                        "exceeded quota: q, requested: %s=2, used: %s=33, limited: %s=34", DEVICES, DEVICES, DEVICES);
    }

    @Test
    void anExtendedResourceCountsOnceForItsPodAndAlsoForOtherClaims() {
        ResourceKey quota = put(Resources.RESOURCE_QUOTAS, "q", "", "{'hard':{'" + EXTENDED + "':'9'}}");
        put(Resources.RESOURCE_CLAIMS, "own", "", exactly(1));
        put(Resources.RESOURCE_CLAIMS, "web-a", FOR_POD, exactly(2));
        assertThat(Quota.text(ledger.used(quota))).isEqualTo(EXTENDED + "=0");
        put(Resources.DEVICE_CLASSES, "gpu", "", "{'extendedResourceName':'example.com/gpu'}");
        put(Resources.PODS, "web", "", "{'containers':[{'resources':{'requests':{'example.com/gpu':'2'}}}]}");
        assertThat(Quota.text(ledger.used(quota))).isEqualTo(EXTENDED + "=3");
        put(Resources.RESOURCE_CLAIMS, "web-b", FOR_POD, exactly(2));
        assertThat(Quota.text(ledger.used(quota))).isEqualTo(EXTENDED + "=5");
    }
}
