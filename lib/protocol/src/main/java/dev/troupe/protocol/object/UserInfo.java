package dev.troupe.protocol.object;

import com.fasterxml.jackson.annotation.JsonIgnore;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * The user who sends a request. History records the user and the groups.
 *
 * @param user the authenticated user name, {@code system:…} for Troupe's own components
 * @param groups the user's groups
 * @param uid distinguishes users who had the same name at different times; empty if unknown
 * @param extra further attributes of the user; empty for stored users without this field
 */
public record UserInfo(String user, List<String> groups, String uid, Map<String, List<String>> extra) {
    /** The group of all nodes' agents. */
    public static final String NODES = "system:nodes";

    /** The group whose members have all rights. */
    public static final String MASTERS = "system:masters";

    /** Names of controllers begin with it. */
    public static final String CONTROLLER_PREFIX = "system:serviceaccount:kube-system:";

    private static final String AUTHENTICATED = "system:authenticated";
    private static final List<String> NODE_GROUPS = List.of(NODES, AUTHENTICATED);
    private static final List<String> CONTROLLER_GROUPS =
            List.of("system:serviceaccounts", "system:serviceaccounts:kube-system", AUTHENTICATED);

    /** The scheduler, under its name in Kubernetes. */
    public static final UserInfo SCHEDULER = new UserInfo("system:kube-scheduler", List.of(AUTHENTICATED));

    public UserInfo {
        uid = Objects.requireNonNullElse(uid, "");
        extra = Objects.requireNonNullElse(extra, Map.of());
    }

    /** Creates a user without a uid and extra attributes. */
    public UserInfo(String user, List<String> groups) {
        this(user, groups, "", Map.of());
    }

    /**
     * Returns the user of a controller: a service account in kube-system, whose ClusterRole is {@code system:controller:NAME}.
     */
    public static UserInfo controller(String name) {
        return new UserInfo(CONTROLLER_PREFIX + name, CONTROLLER_GROUPS);
    }

    /** Returns the user of a node's agent, with the name and group of its certificate. */
    public static UserInfo node(String name) {
        return new UserInfo("system:node:" + name, NODE_GROUPS);
    }

    /** Returns the user for a part of Troupe that has all rights, such as the API server for its own writes. */
    public static UserInfo system(String part) {
        return new UserInfo("system:troupe:" + part, List.of(MASTERS));
    }

    /** Whether this is a program in a pod, or one of Troupe's controllers. */
    @JsonIgnore
    public boolean isServiceAccount() {
        return user.startsWith("system:serviceaccount:");
    }
}
