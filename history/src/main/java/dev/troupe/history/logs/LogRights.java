package dev.troupe.history.logs;

import dev.troupe.api.ApiException;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.authorization.Authorizer;
import dev.troupe.history.query.HistoryParts;
import dev.troupe.protocol.object.UserInfo;
import java.util.List;

/** Who may read and erase logs. Rights in a namespace cover only the logs of the present namespace of that name. */
final class LogRights {
    private static final String LOGS = "pods/log";

    private LogRights() {}

    /**
     * The uid of the namespace to which the caller is limited; empty if the rights are those for all namespaces.
     *
     * @param pod empty for more than one pod, so that rules with {@code resourceNames} do not count
     * @throws ApiException 403
     */
    static String namespaceUid(HistoryParts parts, UserInfo caller, String verb, String namespace, String pod) {
        Authorizer authorizer = parts.authorizer();
        if (authorizer.isAdministrator(caller) || authorizer.rolesAllow(caller, verb, LOGS, "", pod)) {
            return "";
        }
        return parts.feed()
                .find(ResourceKey.clusterScoped(Resources.NAMESPACES, namespace))
                .filter(_ -> authorizer.rolesAllow(caller, verb, LOGS, namespace, pod))
                .map(found -> found.header().uid())
                .orElseThrow(() -> new ApiException(
                        403,
                        "Forbidden",
                        "User \"" + caller.user() + "\" cannot " + verb + " resource \"" + LOGS
                                + "\" in API group \"\" in the namespace \"" + namespace + '"',
                        "",
                        Resources.PODS,
                        pod,
                        List.of(),
                        0));
    }
}
