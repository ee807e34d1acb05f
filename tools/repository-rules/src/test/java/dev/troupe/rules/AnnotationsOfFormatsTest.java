package dev.troupe.rules;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.TroupeAnnotations;
import dev.troupe.api.TroupeAnnotations.Row;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Every annotation that users of the last release could set is still read on the same kinds, and takes the same values. */
class AnnotationsOfFormatsTest {
    @ParameterizedTest(name = "{0}")
    @CsvFileSource(resources = "/format-7/annotations.txt", delimiter = '|')
    void itKeepsItsKindsAndValues(String keys, String kinds, String values) {
        for (String key : keys.split(" ", -1)) {
            Row now = TroupeAnnotations.find(key).orElseThrow();
            assertThat(now.kinds()).contains(kinds.split(" ", -1));
            assertThat(List.of(now.values().split(" or ", -1))).contains(values.split(" or ", -1));
        }
    }
}
