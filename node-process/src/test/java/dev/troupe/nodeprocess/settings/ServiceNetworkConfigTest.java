package dev.troupe.nodeprocess.settings;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import dev.troupe.api.AddressRange;
import dev.troupe.controllermanager.ServiceNetworkConfig;
import org.junit.jupiter.api.Test;

final class ServiceNetworkConfigTest {
    @Test
    void poolsGetNoAddressesOfPodsOrServicesInEitherFamily() {
        Config config = ConfigFactory.parseString("""
                troupe.joining { pod-cidr = "10.17.0.0/16,fd17::/56", service-cidr = "10.96.0.0/12,fd96::/108" }
                """).withFallback(ConfigFactory.load());

        assertThat(ServiceNetworkConfig.from(config).reserved())
                .containsExactlyInAnyOrder(
                        AddressRange.parse("10.17.0.0/16"),
                        AddressRange.parse("fd17::/56"),
                        AddressRange.parse("10.96.0.0/12"),
                        AddressRange.parse("fd96::/108"));
    }

    @Test
    void poolsDoNotGetTheSharedAddressOfTheApi() {
        Config config = ConfigFactory.parseString("troupe.cluster.shared-address = 192.0.2.90")
                .withFallback(ConfigFactory.load());

        assertThat(ServiceNetworkConfig.from(config).reserved()).contains(AddressRange.parse("192.0.2.90/32"));
    }
}
