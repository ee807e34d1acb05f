package dev.troupe.customresource.cel;

import static org.assertj.core.api.Assertions.assertThat;

import dev.cel.common.CelValidationException;
import dev.troupe.customresource.Samples;
import dev.troupe.customresource.schema.Structural;
import java.util.Objects;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected costs are those of Kubernetes' own tests. */
class RuleCostTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            {type: array, items: {type: number}}                    | self.all(x, true)            | 4718591
            {type: array, items: {type: number}, maxItems: 10}      | self.all(x, true)            | 32
            {type: array, items: {type: number}, maxItems: 10}      | self.all(x, self.all(y, true)) | 352
            {type: array, items: {type: string, format: date}}      | self.all(x, true)            | 725936
            {type: array, items: {type: string}}                    | self[1] == self[1]           | 314577
            {type: object, additionalProperties: {type: number}}    | self.all(x, true)            | 1348169
            {type: object, additionalProperties: {type: string, maxLength: 10}, maxProperties: 10} | self.all(x, x.contains(self[x])) | 72
            {type: string}                                          | self.contains('test')        | 314574
            {type: string, maxLength: 10}                           | self.contains('test')        | 5
            {type: string, maxLength: 50}                           | self.matches('x')            | 22
            {type: string, enum: [A, B, C, LongValue]}              | self.contains('A')           | 2
            {type: string}                                          | size(self + 'hello') > size('hello') | 314578
            {type: string, maxLength: 10}                           | self.find('[0-9]+') == ''    | 11
            {type: string, maxLength: 10}                           | self.lowerAscii() == 'lower!' | 6
            {type: array, items: {type: string}}                    | self.join(' ') == 'aa bb'    | 329853068905
            {type: array, items: {type: string}}                    | self.isSorted() == true      | 329854432052
            {type: object, properties: {str: {type: string, maxLength: 4}, before: {type: string, maxLength: 2}, after: {type: string, maxLength: 4}}} | self.str.replace(self.before, self.after) == 'does not matter' | 12
            {x-kubernetes-int-or-string: true, maxLength: 20}       | isQuantity(self)             | 9
            """)
    void equalsKubernetesEstimate(String schema, String rule, double expected) throws CelValidationException {
        RuleType self = Objects.requireNonNull(RuleType.of(Structural.of(Samples.object(schema)), false, "selfType"));
        assertThat(RuleCost.of(new RuleCompiler(self).check(rule, false), self)).isEqualTo(expected);
    }
}
