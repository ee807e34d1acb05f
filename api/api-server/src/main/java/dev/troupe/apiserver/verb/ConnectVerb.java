package dev.troupe.apiserver.verb;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.admission.dynamic.AdmissionAttributes;
import dev.troupe.admission.dynamic.AdmissionOperation;
import dev.troupe.admission.dynamic.ConnectAdmission;
import dev.troupe.admission.dynamic.HookTable;
import dev.troupe.admission.dynamic.ResourceType;
import dev.troupe.admission.dynamic.Stages;
import dev.troupe.api.Json;
import dev.troupe.httpserver.EventLoop;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.protocol.object.WriteOptions;
import dev.troupe.protocol.object.WriteRequest;
import java.time.Instant;

/**
 * Asks webhooks and policies before a client connects to a pod, a Service or a node. What they change in the options of
 * the connection has no effect.
 */
public final class ConnectVerb implements Verb {
    private static final String[] FLAGS = {"stdin", "stdout", "stderr", "tty"};

    private final Verb connection;
    private final ConnectAdmission admission;

    public ConnectVerb(ConnectAdmission admission, Verb connection) {
        this.connection = connection;
        this.admission = admission;
    }

    @Override
    public boolean readsBody() {
        return connection.readsBody();
    }

    @Override
    public void serve(ApiRequest request, RequestContext requestContext) {
        HookTable.Selection hooks =
                admission.select(request.key(), request.info().subresource(), request.caller());
        if (hooks.mutating().isEmpty() && hooks.validating().isEmpty()) {
            connection.serve(request, requestContext);
            return;
        }
        Stages.run(() -> admission.check(attributes(request, hooks), hooks, identity(request)))
                .whenComplete((warnings, refusal) -> EventLoop.run(requestContext.context(), () -> {
                    if (refusal != null) {
                        requestContext.fail(refusal);
                        return;
                    }
                    warnings.forEach(requestContext::warn);
                    connect(request, requestContext);
                }));
    }

    private void connect(ApiRequest request, RequestContext requestContext) {
        try {
            connection.serve(request, requestContext);
        } catch (RuntimeException e) {
            requestContext.fail(e);
        }
    }

    /** The audit log finds the API request by the options of a write. */
    private static WriteRequest identity(ApiRequest request) {
        WriteOptions options = WriteOptions.internal(request.caller(), "connect", Instant.EPOCH);
        return new WriteRequest.Delete(request.key(), null, null, null, null, options);
    }

    private static AdmissionAttributes attributes(ApiRequest request, HookTable.Selection hooks) {
        return new AdmissionAttributes(
                AdmissionOperation.CONNECT,
                hooks.types(),
                request.info().subresource(),
                request.info().namespace(),
                request.info().name(),
                request.caller(),
                false,
                options(hooks.types().getFirst().kind(), request),
                null,
                Json.object());
    }

    private static ObjectNode options(ResourceType.Kind kind, ApiRequest request) {
        Query query = request.query();
        ObjectNode options = Json.object().put("kind", kind.name()).put("apiVersion", kind.apiVersion());
        for (String flag : FLAGS) {
            if (query.flag(flag)) {
                options.put(flag, true);
            }
        }
        if (query.has("container")) {
            options.put("container", query.text("container"));
        }
        if (query.has("command")) {
            ArrayNode command = options.putArray("command");
            query.all("command").forEach(command::add);
        }
        if (request.info().subresource().equals("proxy")) {
            options.put("path", request.info().proxiedPath());
        }
        return options;
    }
}
