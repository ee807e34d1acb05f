package dev.troupe.api.validation.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import java.util.List;
import java.util.Map;

/** Validates FlowSchemas: the requests of a priority level. Kubernetes defines the content of two of them. */
public final class FlowSchemaValidation implements KindValidation {
    private static final int MAX_PRECEDENCE = 10_000;
    private static final List<String> METHODS = List.of("ByNamespace", "ByUser");

    private static final String ALL_REQUESTS = "\"resourceRules\":[{\"verbs\":[\"*\"],\"apiGroups\":[\"*\"],"
            + "\"resources\":[\"*\"],\"clusterScope\":true,\"namespaces\":[\"*\"]}],"
            + "\"nonResourceRules\":[{\"verbs\":[\"*\"],\"nonResourceURLs\":[\"*\"]}]";

    private static final Map<String, JsonNode> MANDATORY = Map.of(
            "exempt",
            Json.read("{\"priorityLevelConfiguration\":{\"name\":\"exempt\"},\"matchingPrecedence\":1,\"rules\":["
                    + "{\"subjects\":[{\"kind\":\"Group\",\"group\":{\"name\":\"system:masters\"}}],"
                    + ALL_REQUESTS + "}]}"),
            "catch-all",
            Json.read("{\"priorityLevelConfiguration\":{\"name\":\"catch-all\"},\"matchingPrecedence\":10000,"
                    + "\"distinguisherMethod\":{\"type\":\"ByUser\"},\"rules\":["
                    + "{\"subjects\":[{\"kind\":\"Group\",\"group\":{\"name\":\"system:unauthenticated\"}},"
                    + "{\"kind\":\"Group\",\"group\":{\"name\":\"system:authenticated\"}}]," + ALL_REQUESTS + "}]}"));

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode schema, Errors errors) {
        JsonNode spec = Fields.object(schema, "spec");
        String name = Fields.text(Fields.object(schema, "metadata"), "name");
        precedence(Fields.number(spec, "matchingPrecedence"), name, errors);
        JsonNode method = Fields.object(spec, "distinguisherMethod");
        if (method.isObject() && !METHODS.contains(Fields.text(method, "type"))) {
            errors.notSupported(
                    Path.SPEC.child("distinguisherMethod").child("type"), Fields.text(method, "type"), METHODS);
        }
        String level = Fields.text(Fields.object(spec, "priorityLevelConfiguration"), "name");
        Path levelPath = Path.SPEC.child("priorityLevelConfiguration").child("name");
        if (level.isEmpty()) {
            errors.required(levelPath, "must reference a priority level");
        } else {
            errors.invalid(levelPath, level, Names.dnsSubdomain(level));
        }
        int i = 0;
        for (JsonNode rule : Fields.list(spec, "rules")) {
            FlowRules.check(rule, Path.SPEC.child("rules").index(i++), errors);
        }
        JsonNode mandatory = MANDATORY.get(name);
        if (mandatory != null && !mandatory.equals(spec)) {
            errors.invalid(Path.SPEC, spec, "spec of '" + name + "' must equal the fixed value");
        }
    }

    private static void precedence(long precedence, String name, Errors errors) {
        Path path = Path.SPEC.child("matchingPrecedence");
        if (precedence <= 0) {
            errors.invalid(path, precedence, "must be a positive value");
        }
        if (precedence > MAX_PRECEDENCE) {
            errors.invalid(path, precedence, "must not be greater than " + MAX_PRECEDENCE);
        }
        if (precedence == 1 && !name.equals("exempt")) {
            errors.invalid(path, precedence, "only the schema named 'exempt' may have matchingPrecedence 1");
        }
    }

    @Override
    public void status(ObjectNode old, ObjectNode next, Errors errors) {
        FlowRules.conditions(Fields.object(next, "status"), errors);
    }
}
