package dev.troupe.persistence.replication.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RolePlanTest {
    private static Set<String> members(@Nullable String letters) {
        return letters == null ? Set.of() : Set.of(letters.split(""));
    }

    /** The leader is a. */
    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', textBlock = """
        # case                                          | voters | listeners | wanted | live  | serving | voters then | listeners then
        a new member listens                            | a      |           | ab     | ab    | a       | a           | b
        one that does not answer gets no role           | a      |           | ab     | a     | a       | a           |
        a second node has no vote                       | a      | b         | ab     | ab    | ab      | a           | b
        a third makes both vote, one after the other    | a      | bc        | abc    | abc   | abc     | ab          | c
        but not before it serves                        | a      | bc        | abc    | abc   | ab      | a           | bc
        a fourth has no vote                            | abc    | d         | abcd   | abcd  | abcd    | abc         | d
        a fifth does                                    | abc    | de        | abcde  | abcde | abcde   | abcd        | e
        a sixth does not                                | abcde  | f         | abcdef | abcdef| abcdef  | abcde       | f
        a voter that is away keeps its vote             | abc    | d         | abcd   | abd   | abd     | abc         | d
        a removed voter that is away loses it           | abc    | d         | abd    | abd   | abd     | ab          | d
        and a listener takes it                         | ab     | d         | abd    | abd   | abd     | abd         |
        a removed voter stays until it has handed over  | abc    |           | ab     | abc   | abc     | abc         |
        and if the rest would be no majority            | abc    |           | ab     | ac    | a       | abc         |
        the leader does not remove itself               | abc    |           | bc     | abc   | bc      | abc         |
        """)
    void next(
            String name,
            String voters,
            @Nullable String listeners,
            String wanted,
            String live,
            String serving,
            String votersThen,
            @Nullable String listenersThen) {
        Roles roles = new Roles(members(voters), members(listeners), Set.of());

        Roles next = new RolePlan(members(wanted), members(live), members(serving))
                .next(roles, "a")
                .orElse(roles);

        assertThat(next).isEqualTo(new Roles(members(votersThen), members(listenersThen), Set.of()));
    }

    @ParameterizedTest
    @CsvSource({"a, a, 0", "abc, abcd, 1", "abc, ab, 0", "abc, ad, -1", "abcd, abcd, 1", "abcde, abcde, 2"})
    void failuresTolerated(String voters, String live, int tolerated) {
        assertThat(new Roles(members(voters), Set.of(), Set.of()).failuresTolerated(members(live)))
                .isEqualTo(tolerated);
    }
}
