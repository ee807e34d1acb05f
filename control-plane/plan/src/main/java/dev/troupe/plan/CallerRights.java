package dev.troupe.plan;

import dev.troupe.api.FieldValidation;
import dev.troupe.api.ResourceKey;
import dev.troupe.authorization.Authorizer;
import dev.troupe.httpserver.Query;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteOptions;
import java.time.Instant;

/** What the caller of a plan may do in the cluster now. Roles that the change itself grants do not count. */
record CallerRights(UserInfo caller, Authorizer authorizer) {
    private static final Query NO_QUERY = Query.parse("");

    /** @throws ApiException 403, as for the request itself */
    void require(String verb, ResourceKey key) {
        authorizer.check(caller, request(verb, key, "", verb.equals("create") ? "" : key.name()), NO_QUERY);
    }

    boolean mayEvict(ResourceKey pod) {
        return authorizer
                .refusal(caller, request("create", pod, "eviction", pod.name()), NO_QUERY)
                .isEmpty();
    }

    boolean mayRead(ResourceKey key) {
        return mayList(key.resource(), key.namespace())
                || authorizer.rolesAllow(caller, "get", key.resource(), key.namespace(), key.name());
    }

    boolean mayList(String resource, String namespace) {
        return authorizer.permitsAll(caller) || authorizer.rolesAllow(caller, "list", resource, namespace, "");
    }

    /** Options for the caller's writes; an apply takes fields from other managers, as kubectl and Helm do. */
    WriteOptions options(String fieldManager, boolean force, Instant now) {
        return new WriteOptions(caller, false, fieldManager, force, FieldValidation.STRICT, now.plusSeconds(30));
    }

    private static RequestInfo request(String verb, ResourceKey key, String subresource, String name) {
        int dot = key.resource().indexOf('.');
        String group = dot < 0 ? "" : key.resource().substring(dot + 1);
        String plural = dot < 0 ? key.resource() : key.resource().substring(0, dot);
        return new RequestInfo(true, verb, "", group, "", key.namespace(), plural, name, subresource);
    }
}
