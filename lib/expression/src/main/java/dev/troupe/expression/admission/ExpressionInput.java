package dev.troupe.expression.admission;

import com.fasterxml.jackson.databind.JsonNode;
import dev.cel.runtime.CelVariableResolver;
import dev.troupe.expression.AuthorizerFunctions;
import dev.troupe.expression.Permissions;
import dev.troupe.expression.cost.CostBudget;
import java.util.AbstractMap;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The values of an expression's variables for one request. Each variable of a policy is evaluated at its first use. */
public final class ExpressionInput implements CelVariableResolver {
    private final Map<String, Object> values = new HashMap<>();
    private final CostBudget budget = CostBudget.ofRules();

    /**
     * @param request an {@code AdmissionRequest} without its objects
     * @param object the object after the request, or null for a deletion
     * @param oldObject the object before the request, or null for a new object
     * @param namespace the Namespace of the object; null if it has none
     */
    public ExpressionInput(
            JsonNode request,
            @Nullable JsonNode object,
            @Nullable JsonNode oldObject,
            @Nullable JsonNode namespace,
            Permissions permissions) {
        values.put("request", CelValues.of(request));
        values.put("object", CelValues.of(object));
        values.put("oldObject", CelValues.of(oldObject));
        values.put("namespaceObject", CelValues.of(namespace));
        values.put("authorizer", permissions);
        values.put("authorizer.requestResource", requestResource(request, permissions));
    }

    private ExpressionInput(ExpressionInput input) {
        values.putAll(input.values);
    }

    private static Object requestResource(JsonNode request, Permissions permissions) {
        JsonNode resource = request.path("requestResource");
        return AuthorizerFunctions.resourceCheck(
                permissions,
                new Permissions.Access(
                        "",
                        "",
                        resource.path("group").asText(),
                        resource.path("resource").asText(),
                        request.path("requestSubResource").asText(),
                        request.path("namespace").asText(),
                        request.path("name").asText()));
    }

    /** The same values for a policy with these parameters and variables. */
    public ExpressionInput with(@Nullable JsonNode params, Map<String, CompiledExpression> variables) {
        ExpressionInput input = new ExpressionInput(this);
        input.values.put("params", CelValues.of(params));
        input.values.put("variables", new Variables(variables, input));
        return input;
    }

    /** Pays for all expressions that use these values. */
    CostBudget budget() {
        return budget;
    }

    @Override
    public Optional<Object> find(String name) {
        return Optional.ofNullable(values.get(name));
    }

    private static final class Variables extends AbstractMap<String, Object> {
        private final Map<String, CompiledExpression> expressions;
        private final ExpressionInput input;
        private final Map<String, Object> known = new HashMap<>();

        Variables(Map<String, CompiledExpression> expressions, ExpressionInput input) {
            this.expressions = expressions;
            this.input = input;
        }

        @Override
        public boolean containsKey(Object name) {
            return expressions.containsKey(name);
        }

        @Override
        public @Nullable Object get(Object name) {
            Object value = known.get(name);
            CompiledExpression expression = expressions.get(name);
            if (value == null && expression != null) {
                value = expression.evaluate(input);
                known.put(name.toString(), value);
            }
            return value;
        }

        @Override
        public Set<Entry<String, Object>> entrySet() {
            Map<String, Object> all = new HashMap<>();
            expressions.keySet().forEach(name -> all.put(name, get(name)));
            return all.entrySet();
        }
    }
}
