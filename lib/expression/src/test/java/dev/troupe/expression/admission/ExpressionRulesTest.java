package dev.troupe.expression.admission;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import org.junit.jupiter.api.Test;

class ExpressionRulesTest {
    @Test
    void tooManyExpressionsAreRefusedBeforeAnyIsCompiled() {
        ObjectNode policy = policy(1001, "not valid");

        assertThat(ExpressionRules.ofPolicy(null, policy))
                .singleElement()
                .asString()
                .contains("at most 1000 expressions");
    }

    @Test
    void aStoredPolicyMayKeepItsNumberOfExpressions() {
        assertThat(ExpressionRules.ofPolicy(policy(1002, ""), policy(1001, ""))).isEmpty();
        assertThat(ExpressionRules.ofPolicy(policy(1002, ""), policy(1003, ""))).hasSize(1);
    }

    private static ObjectNode policy(int expressions, String text) {
        ObjectNode policy = Json.object();
        ArrayNode validations = policy.putObject("spec").putArray("validations");
        for (int i = 0; i < expressions; i++) {
            validations.addObject().put("expression", text);
        }
        return policy;
    }
}
