package dev.troupe.expression.admission;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.ThreadMXBean;
import dev.troupe.api.Json;
import dev.troupe.expression.Permissions;
import java.lang.management.ManagementFactory;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The expressions of webhooks and policies. */
final class ExpressionCompilerTest {
    private static final JsonNode OBJECT = Json.read(
            "{\"metadata\":{\"name\":\"web\",\"namespace\":\"default\"},\"spec\":{\"replicas\":3,\"paused\":null}}");
    private static final JsonNode REQUEST = Json.read("{\"operation\":\"CREATE\",\"dryRun\":false,\"name\":\"web\","
            + "\"namespace\":\"default\",\"requestResource\":{\"group\":\"apps\",\"version\":\"v1\","
            + "\"resource\":\"deployments\"},\"userInfo\":{\"username\":\"bob\"}}");

    /** Bob may get everything; the account {@code default/robot} may do all. */
    private record Users(String user) implements Permissions {
        @Override
        public Optional<String> refusal(Access access) {
            boolean isAllowed = access.verb().equals("get") || user.equals("default/robot");
            return isAllowed
                    ? Optional.empty()
                    : Optional.of(access.resource() + access.path() + " is not for " + user);
        }

        @Override
        public Permissions ofServiceAccount(String namespace, String name) {
            return new Users(namespace + '/' + name);
        }
    }

    private static ExpressionInput input() {
        return new ExpressionInput(REQUEST, OBJECT, null, null, new Users("bob"));
    }

    private static Object evaluate(String expression, ResultType type) {
        return ExpressionCompiler.create(false).compile(expression, type).evaluate(input());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "object.spec.replicas == 3 && object.metadata.namespace == 'default'",
                "request.operation == 'CREATE' && !request.dryRun && request.userInfo.username == 'bob'",
                "oldObject == null && namespaceObject == null && object.spec.paused == null",
                "!has(object.spec.template) && !has(request.subResource)",
                "authorizer.group('apps').resource('deployments').namespace('x').check('get').allowed()",
                "!authorizer.requestResource.check('delete').allowed()",
                "authorizer.requestResource.check('delete').reason() == 'deployments is not for bob'",
                "authorizer.serviceAccount('default', 'robot').path('/healthz').check('POST').allowed()",
            })
    void conditionsKnowTheRequest(String condition) {
        assertThat(evaluate(condition, ResultType.BOOL)).isEqualTo(true);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "object.spec.x == 1 | expression 'object.spec.x == 1' resulted in error: no such key: x",
                "object.spec.replicas > 'a' | expression 'object.spec.replicas > 'a'' resulted in error: no such overload",
                "object.spec.replicas / 0 == 1 | expression 'object.spec.replicas / 0 == 1' resulted in error: division by zero",
            })
    void failuresHaveKubernetesWords(String expression, String error) {
        CompiledExpression compiled = ExpressionCompiler.create(false).compile(expression, ResultType.BOOL);
        assertThatThrownBy(() -> compiled.evaluate(input()))
                .isInstanceOfSatisfying(
                        ExpressionException.class, e -> assertThat(e.detail()).isEqualTo(error));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "1 + 1 | BOOL | must evaluate to bool but got int",
                "object.spec | BOOL | must evaluate to bool but got dyn",
                "params.x == 1 | BOOL | undeclared reference to 'params'",
                "variables.x == 1 | BOOL | undefined field 'x'",
                "request.foo == 1 | BOOL | undefined field 'foo'",
                "true | STRING_OR_NULL | must evaluate to one of [string null_type] but got bool",
                "1 | OBJECT | must evaluate to Object but got int",
                "Object{spec: Object.status{}} | OBJECT | type mismatch: unexpected type name",
                "[JSONPatch{oops: 1}] | JSON_PATCH | undefined field 'oops'",
            })
    void refusesWhatIsNotValid(String expression, ResultType type, String error) {
        assertThatThrownBy(() -> ExpressionCompiler.create(false).compile(expression, type))
                .isInstanceOfSatisfying(
                        ExpressionException.class, e -> assertThat(e.detail()).contains(error));
    }

    @Test
    void variablesUseEarlierOnesAndHaveTypes() {
        ExpressionCompiler compiler = ExpressionCompiler.create(true);
        Map<String, CompiledExpression> variables = new LinkedHashMap<>();
        variables.put("count", compiler.declare("count", "object.spec.replicas"));
        variables.put("isOdd", compiler.declare("isOdd", "variables.count % 2 == params.rest"));
        variables.put("broken", compiler.declare("broken", "object.spec.nothing"));
        ExpressionInput input = input().with(Json.read("{\"rest\":1}"), variables);
        assertThat(compiler.compile("variables.isOdd", ResultType.BOOL).evaluate(input))
                .isEqualTo(true);
        assertThatThrownBy(() -> compiler.declare("self", "variables.self")).hasMessageContaining("undefined field");
        CompiledExpression broken = compiler.compile("variables.broken == 1", ResultType.BOOL);
        assertThatThrownBy(() -> broken.evaluate(input)).hasMessageContaining("no such key: nothing");
    }

    @Test
    void aSmallObjectNeedsLittleMemoryInEachRun() {
        CompiledExpression object = ExpressionCompiler.create(false).compile("Object{a: 1 + 2}", ResultType.OBJECT);
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        object.evaluate(input());
        long before = threads.getCurrentThreadAllocatedBytes();

        object.evaluate(input());

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(100_000);
    }

    @Test
    void createsObjectsAndPatches() {
        Object object = evaluate(
                "Object{metadata: Object.metadata{labels: {'a': object.metadata.name}}, spec: has(object.spec.x) ?"
                        + " Object.spec{} : Object.spec{replicas: object.spec.replicas + 1,"
                        + " containers: [Object.spec.containers{name: 'c'}]}}",
                ResultType.OBJECT);
        assertThat(CelValues.json(object).toString())
                .isEqualTo("{\"metadata\":{\"labels\":{\"a\":\"web\"}},\"spec\":{\"replicas\":4,"
                        + "\"containers\":[{\"name\":\"c\"}]}}");
        Object patch = evaluate(
                "[JSONPatch{op: 'add', path: '/metadata/labels/' + jsonpatch.escapeKey('a/b'), value: 'x'}]"
                        + " + (object.spec.replicas > 5 ? [JSONPatch{op: 'remove', path: '/spec'}] : [])",
                ResultType.JSON_PATCH);
        assertThat(CelValues.json(patch).toString())
                .isEqualTo("[{\"op\":\"add\",\"path\":\"/metadata/labels/a~1b\",\"value\":\"x\"}]");
    }

    /** Each variable is twice as long as the one before. */
    @ParameterizedTest
    @ValueSource(strings = {"'0123456789abcdef'", "[1, 2, 3, 4]"})
    void doublingVariablesEndBeforeTheMemoryIsFull(String start) {
        ExpressionCompiler compiler = ExpressionCompiler.create(false);
        Map<String, CompiledExpression> variables = new LinkedHashMap<>();
        variables.put("v0", compiler.declare("v0", start));
        for (int i = 1; i < 40; i++) {
            String before = "variables.v" + (i - 1);
            variables.put("v" + i, compiler.declare("v" + i, before + " + " + before));
        }
        ExpressionInput input = input().with(null, variables);
        CompiledExpression small = compiler.compile("size(variables.v4) > 0", ResultType.BOOL);
        assertThat(small.evaluate(input)).isEqualTo(true);
        CompiledExpression large = compiler.compile("size(variables.v39) > 0", ResultType.BOOL);
        assertThatThrownBy(() -> large.evaluate(input))
                .hasMessageEndingWith("resulted in error: operation cancelled: actual cost limit exceeded");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "['%s', '%s'].map(f, f.format([object.text])).join(object.text) != ''",
                "object.text.replace('x', object.text) != ''",
                "object.text.split('').join(object.text) != ''",
                "'%s'.format([[object.list, object.list, object.list, object.list, object.list, object.list]]) != ''"
            })
    void aCallWithAHugeResultDoesNotStart(String expression) {
        ObjectNode object = Json.object().put("text", "x".repeat(5_000_000));
        object.putArray("list").add("x".repeat(3_000_000));
        ExpressionInput input = new ExpressionInput(REQUEST, object, null, null, new Users("bob"));
        assertThatThrownBy(() -> ExpressionCompiler.create(false)
                        .compile(expression, ResultType.BOOL)
                        .evaluate(input))
                .hasMessageEndingWith("operation cancelled: actual cost limit exceeded");
    }
}
