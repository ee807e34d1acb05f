package dev.troupe.customresource.cel;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldNamesTest {
    @ParameterizedTest
    @ValueSource(strings = {"a", "a-b", "a.b/c", "x__dot__y", "a__b", "__namespace__", "namespace"})
    void namesInRulesLeadBackToTheField(String field) {
        assertThat(FieldNames.inRules(field))
                .isNotEmpty()
                .allSatisfy(name -> assertThat(FieldNames.inObject(name)).isEqualTo(field));
    }
}
