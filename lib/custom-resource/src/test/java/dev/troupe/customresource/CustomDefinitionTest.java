package dev.troupe.customresource;

import static org.assertj.core.api.Assertions.assertThat;

import dev.troupe.api.KindDefinition.CustomVersions;
import java.util.Objects;
import org.junit.jupiter.api.Test;

class CustomDefinitionTest {
    @Test
    void aDeprecatedVersionNamesABetterOne() {
        CustomVersions versions = Objects.requireNonNull(
                CustomDefinition.of(Samples.object("""
                                spec:
                                  group: example.com
                                  names: {kind: Widget, plural: widgets}
                                  versions:
                                  - {name: v1beta1, served: true, deprecated: true}
                                  - {name: v1, served: true, deprecated: true, deprecationWarning: own words}
                                  - {name: v2, served: true, storage: true}
                                  - {name: v3, served: true, deprecated: true}
                                  - {name: v4, served: false}
                                """), 1).custom());
        assertThat(versions.deprecation("v1beta1"))
                .isEqualTo("example.com/v1beta1 Widget is deprecated; use example.com/v2 Widget");
        assertThat(versions.deprecation("v1")).isEqualTo("own words");
        assertThat(versions.deprecation("v2")).isEmpty();
        assertThat(versions.deprecation("v3")).isEqualTo("example.com/v3 Widget is deprecated");
    }
}
