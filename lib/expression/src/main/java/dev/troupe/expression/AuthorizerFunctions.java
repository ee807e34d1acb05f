package dev.troupe.expression;

import static dev.troupe.expression.ValueType.BOOL;
import static dev.troupe.expression.ValueType.STRING;

import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The functions of {@code authorizer}. Selectors of fields and labels are accepted, but do not widen a permission. */
public final class AuthorizerFunctions {
    private static final ValueType<Permissions> AUTHORIZER = of("Authorizer", Permissions.class);
    private static final ValueType<PathCheck> PATH = of("PathCheck", PathCheck.class);
    private static final ValueType<GroupCheck> GROUP = of("GroupCheck", GroupCheck.class);
    private static final ValueType<ResourceCheck> RESOURCE = of("ResourceCheck", ResourceCheck.class);
    private static final ValueType<Decision> DECISION = of("Decision", Decision.class);

    private AuthorizerFunctions() {}

    private record PathCheck(Permissions permissions, String path) {}

    private record GroupCheck(Permissions permissions, String group) {}

    private record ResourceCheck(Permissions permissions, Permissions.Access access) {}

    private record Decision(Optional<String> refusal) {}

    private static <T> ValueType<T> of(String name, Class<T> java) {
        return ValueType.of("kubernetes.authorization." + name, java);
    }

    /** The type of {@code authorizer}, whose value is {@link Permissions}. */
    public static CelType authorizer() {
        return AUTHORIZER.cel();
    }

    /** The type of {@code authorizer.requestResource}. */
    public static CelType resourceCheck() {
        return RESOURCE.cel();
    }

    /** The value of {@code authorizer.requestResource}; the verb of {@code request} does not matter. */
    public static Object resourceCheck(Permissions permissions, Permissions.Access request) {
        return new ResourceCheck(permissions, request);
    }

    static FunctionLibrary library() {
        return new FunctionLibrary()
                .member(
                        "path",
                        PATH.cel(),
                        AUTHORIZER,
                        STRING,
                        (all, path) -> new PathCheck(all, notEmpty("path", path)))
                .member("group", GROUP.cel(), AUTHORIZER, STRING, GroupCheck::new)
                .member(
                        "serviceAccount",
                        AUTHORIZER.cel(),
                        List.of(AUTHORIZER, STRING, STRING),
                        arguments -> ((Permissions) arguments[0])
                                .ofServiceAccount((String) arguments[1], (String) arguments[2]))
                .member(
                        "resource",
                        RESOURCE.cel(),
                        GROUP,
                        STRING,
                        (group, resource) -> new ResourceCheck(
                                group.permissions(),
                                new Permissions.Access(
                                        "", "", group.group(), notEmpty("resource", resource), "", "", "")))
                .member("subresource", RESOURCE.cel(), RESOURCE, STRING, (check, part) -> {
                    Permissions.Access to = check.access();
                    return with(check, to.verb(), part, to.namespace(), to.name());
                })
                .member("namespace", RESOURCE.cel(), RESOURCE, STRING, (check, namespace) -> {
                    Permissions.Access to = check.access();
                    return with(check, to.verb(), to.subresource(), namespace, to.name());
                })
                .member("name", RESOURCE.cel(), RESOURCE, STRING, (check, name) -> {
                    Permissions.Access to = check.access();
                    return with(check, to.verb(), to.subresource(), to.namespace(), name);
                })
                .member("fieldSelector", RESOURCE.cel(), RESOURCE, STRING, (check, selector) -> check)
                .member("labelSelector", RESOURCE.cel(), RESOURCE, STRING, (check, selector) -> check)
                .member("check", DECISION.cel(), RESOURCE, STRING, AuthorizerFunctions::decide)
                .member("check", DECISION.cel(), PATH, STRING, (check, method) -> {
                    String verb = method.toLowerCase(Locale.ROOT);
                    return new Decision(check.permissions()
                            .refusal(new Permissions.Access(verb, check.path(), "", "", "", "", "")));
                })
                .member(
                        "allowed",
                        BOOL.cel(),
                        DECISION,
                        decision -> decision.refusal().isEmpty())
                .member(
                        "reason",
                        SimpleType.STRING,
                        DECISION,
                        decision -> decision.refusal().orElse(""))
                .member("errored", SimpleType.BOOL, DECISION, decision -> false)
                .member("error", SimpleType.STRING, DECISION, decision -> "");
    }

    private static Decision decide(ResourceCheck check, String verb) {
        Permissions.Access to = check.access();
        return new Decision(check.permissions()
                .refusal(with(check, verb, to.subresource(), to.namespace(), to.name())
                        .access()));
    }

    private static ResourceCheck with(
            ResourceCheck check, String verb, String subresource, String namespace, String name) {
        Permissions.Access to = check.access();
        return new ResourceCheck(
                check.permissions(),
                new Permissions.Access(verb, "", to.group(), to.resource(), subresource, namespace, name));
    }

    private static String notEmpty(String what, String value) {
        if (value.isBlank()) {
            throw new IllegalArgumentException(what + " must not be empty");
        }
        return value;
    }
}
