package dev.troupe.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.ParseResult;

class KubectlCommandTest {
    @Test
    void theFirstArgumentMayBeAnOptionOfKubectl() {
        ParseResult parsed = Main.commandLine().parseArgs("kubectl --dir y --kubeconfig a -n b get pods".split(" "));

        List<String> passed = parsed.subcommand().matchedPositional(0).getValue();
        assertThat(passed).containsExactly("--kubeconfig", "a", "-n", "b", "get", "pods");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kubectl get pods -o wide --dir x",
                "kubectl -- get pods -o wide --dir x",
                "kubectl --dir y get pods -o wide --dir x"
            })
    void passesOnWhatFollowsTheFirstArgument(String line) {
        ParseResult parsed = Main.commandLine().parseArgs(line.split(" "));
        List<String> passed = parsed.subcommand().matchedPositional(0).getValue();
        assertThat(passed).containsExactly("get", "pods", "-o", "wide", "--dir", "x");
    }
}
