package dev.troupe.dns;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.engine.ResourceStrategy;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** ConfigMaps are passive, but the writer of one that configures DNS learns what will have no effect. */
public final class ConfigMapStrategy implements ResourceStrategy {
    private final DnsConfigMaps dns;

    public ConfigMapStrategy(DnsConfigMaps dns) {
        this.dns = dns;
    }

    @Override
    public List<String> warnings(@Nullable JsonNode before, JsonNode next) {
        return dns.warnings(next);
    }

    @Override
    public boolean deletesPlainly() {
        return true;
    }
}
