package dev.troupe.authorization;

import dev.troupe.httpserver.RequestInfo;
import java.util.Set;

/** The paths of the cluster's history, which need other rights than objects. */
public final class HistoryPaths {
    /** The prefix with which all these paths begin. */
    public static final String PREFIX = "/troupe/";

    /** Finds a moment. Below it and a revision is the API as it was. */
    public static final String AT = PREFIX + "at";

    private static final Set<String> FILTERED = Set.of(
            "get replay",
            "get events",
            "get diff",
            "get extent",
            "get blame",
            "get kept",
            "get why",
            "get logs",
            "get marks",
            "get recording",
            "get usage",
            "get versions",
            "post plan",
            "post policy-trial");

    private HistoryPaths() {}

    private static boolean isPastApi(RequestInfo info) {
        return info.verb().equals("get")
                && (info.path().equals(AT) || info.path().startsWith(AT + '/'));
    }

    /**
     * The request whose permission this one needs. An undo only reads versions and writes objects as its caller, and each of
     * these requests is authorized by itself.
     */
    static RequestInfo authorizedAs(RequestInfo info) {
        if (!info.resourceRequest()
                && info.verb().equals("delete")
                && info.path().equals(PREFIX + "logs")) {
            // The route asks for the right to delete pods/log.
            return new RequestInfo(false, "get", info.path(), "", "", "", "", "", "");
        }
        return info.isPostTo(PREFIX + "undo")
                ? new RequestInfo(false, "get", PREFIX + "versions", "", "", "", "", "", "")
                : info;
    }

    /** Whether a path is one of them. */
    public static boolean covers(String path) {
        return path.startsWith(PREFIX);
    }

    /**
     * Whether a request shows only the objects that the caller may read. The others show everything, or change the
     * journal.
     */
    static boolean isFiltered(RequestInfo info) {
        return isPastApi(info)
                || (covers(info.path())
                        && FILTERED.contains(info.verb() + ' ' + info.path().substring(PREFIX.length())));
    }
}
