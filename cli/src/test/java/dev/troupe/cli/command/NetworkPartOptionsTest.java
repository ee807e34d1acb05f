package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;
import picocli.CommandLine;

final class NetworkPartOptionsTest {
    private static NetworkPartOptions parse(String... words) {
        return CommandLine.populateCommand(new NetworkPartOptions(), words);
    }

    @Test
    void givesEachPartOnceInOneOrder() {
        assertThat(parse("--network=vxlan").disabled(true)).isEmpty();
        assertThat(parse("--disable=ingress,dns", "--network=none", "--disable=dns")
                        .disabled(false))
                .containsExactly("pod-network", "dns", "ingress");
    }

    @Test
    void refusesWithTheCause() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--disable=coredns").disabled(false))
                .withMessageContainingAll("no part \"coredns\"", "service-proxy, dns");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--network=flannel").disabled(false))
                .withMessage("--network flannel: must be vxlan or none");
        assertThatIllegalArgumentException()
                .isThrownBy(() -> parse("--network=none").disabled(true))
                .withMessageContaining("--encrypt-network needs Troupe's own pod network");
    }
}
