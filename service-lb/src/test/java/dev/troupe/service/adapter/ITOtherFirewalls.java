package dev.troupe.service.adapter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.IpFamily;
import dev.troupe.service.Addressing;
import dev.troupe.service.Namespaces;
import dev.troupe.service.plan.FirewallExceptions;
import dev.troupe.service.plan.NftFamily;
import dev.troupe.testkit.InNamespace;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Exceptions beside the rules of the real iptables, in a namespace. */
class ITOtherFirewalls {

    @ParameterizedTest
    @EnumSource(IpFamily.class)
    void iptablesGetsExceptionsAndOtherChainsOfTheFamilyAreNamed(IpFamily family) throws IOException {
        Addressing at = new Addressing(family);
        FirewallExceptions pods = FirewallExceptions.ofPods("pods0", at.text("10.17.0.0/16"), "10.96.0.10");
        String iptables = pods.iptables() + "-nft";
        try (Namespaces network = new Namespaces(family)) {
            String node = network.add("wall");
            Namespaces.run(node, iptables, "-P", "FORWARD", "DROP");
            for (String ip : List.of("ip", "ip6")) {
                Namespaces.run(
                        node,
                        "nft",
                        "table " + ip
                                + " own { chain through { type filter hook forward priority 0; policy drop; }; }");
            }

            assertThat(Namespaces.in(node, () -> OtherFirewalls.open(pods)))
                    .singleElement()
                    .asString()
                    .contains(at.text(NftFamily.of(family).fill("rule $ip own through $ip saddr 10.17.0.0/16 accept")));
            assertThat(Namespaces.run(node, iptables, "-S"))
                    .contains(at.text("-A FORWARD -s 10.17.0.0/16"), at.text("-A FORWARD -d 10.17.0.0/16"));

            new InNamespace(node).execute(() -> OtherFirewalls.close(pods));
            assertThat(Namespaces.run(node, iptables, "-S")).doesNotContain("troupe");
        }
    }
}
