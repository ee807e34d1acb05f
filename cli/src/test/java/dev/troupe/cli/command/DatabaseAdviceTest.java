package dev.troupe.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class DatabaseAdviceTest {
    private static final String OPEN = "jdbc:postgresql://192.0.2.1/troupe?user=troupe&password=secret";

    @Test
    void takesADatabaseThatProvesItselfOrNeedNot() {
        assertThatCode(() -> DatabaseAdvice.requireProof("jdbc:postgresql://db/t?sslmode=verify-full", false))
                .doesNotThrowAnyException();
        assertThatCode(() -> DatabaseAdvice.requireProof(OPEN, true)).doesNotThrowAnyException();
    }

    @Test
    void refusesAnotherWithoutTellingItsPassword() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> DatabaseAdvice.requireProof(OPEN, false))
                .withMessageStartingWith("--database jdbc:postgresql://192.0.2.1/troupe: with this URL")
                .withMessageNotContaining("secret");
    }

    @Test
    void warnsOfAPasswordAmongTheOptions() {
        assertThat(DatabaseAdvice.onPassword(OPEN)).isPresent();
        assertThat(DatabaseAdvice.onPassword("jdbc:postgresql://db/password=t")).isEmpty();
    }
}
