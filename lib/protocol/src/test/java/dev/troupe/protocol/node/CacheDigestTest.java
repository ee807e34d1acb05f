package dev.troupe.protocol.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.StoredObject;
import org.junit.jupiter.api.Test;

class CacheDigestTest {
    @Test
    void allVersionsComputeTheSameBucketsAndHashes() {
        ResourceKey key = new ResourceKey("pods", "default", "a");
        StoredObject pod = StoredObject.of(key, (ObjectNode) Json.read("""
                {"apiVersion":"v1","kind":"Pod","metadata":{"name":"a"}}"""));
        assertThat(CacheDigest.bucket(key)).isEqualTo(505);
        assertThat(CacheDigest.hash(pod.at(7), false)).isEqualTo(0xd1f8b3abe6e68c20L);
        assertThat(CacheDigest.hash(pod.at(7), true)).isEqualTo(0xa9e00d21ba0cc4ffL);
    }
}
