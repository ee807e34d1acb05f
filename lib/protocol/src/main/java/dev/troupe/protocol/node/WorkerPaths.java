package dev.troupe.protocol.node;

/**
 * HTTP paths for workers on the control nodes, in addition to the Kubernetes API. Each worker has its own prefix,
 * {@code /troupe/nodes/NAME/}, which requires that worker's certificate.
 *
 * <ul>
 *   <li>{@code GET feed}: an endless stream of JSON lines. First all existing objects as {@code ADDED}, then
 *       {@code SYNCED}, then changes; {@code HEAD} every one or two seconds and on request. {@code ?atLeast=REVISION} waits until
 *       this control node has applied that revision. Intermediate versions of an object may be left out. See also
 *       {@link #RESUME} and {@link #DELTAS}.
 *   <li>{@code GET head}: the committed head. The feed then sends a {@code HEAD} line with at least this revision.
 *   <li>{@code POST lease}: renews the worker's lease. {@code DELETE lease}: the worker shuts down in order.
 *   <li>{@code POST certificate}: renews the certificate with which the node authenticated. {@code certificateRequest}
 *       is a PKCS#10 request in PEM; the answer's {@code certificate} is PEM.
 * </ul>
 *
 * <p>A request whose {@code atLeast} lies in a later era than the journal of this control node gets 503. So does one
 * whose {@code atLeast}, {@link #JOURNAL} or {@link #SEEN} shows that the worker follows another journal.
 */
public final class WorkerPaths {
    /** The prefix of all paths. */
    public static final String PREFIX = "/troupe/nodes/";

    /** Existing objects and their changes. */
    public static final String FEED = "feed";

    /** The committed head. */
    public static final String HEAD = "head";

    /** The worker's lease. */
    public static final String LEASE = "lease";

    /** The worker's certificate. */
    public static final String CERTIFICATE = "certificate";

    /** Line in the feed: all existing objects have been sent. */
    public static final String SYNCED_LINE = "SYNCED";

    /** Field of {@code SYNCED} and {@code HEAD}: the paths of the objects that exist, but cannot be read. It is absent if there are none. */
    public static final String UNREADABLE = "unreadable";

    /** Line in the feed: all changes up to this revision have been sent. */
    public static final String HEAD_LINE = "HEAD";

    /** Parameter of the feed: the {@link CacheDigest} of the worker's objects. It then gets {@link #BEGIN_LINE}. */
    public static final String RESUME = "resume";

    /** Header of the feed's response: the text of the journal's identity. */
    public static final String JOURNAL_HEADER = "Troupe-Journal";

    /** Parameter of the feed and the lease: the last {@link #JOURNAL_HEADER} that the worker has received. */
    public static final String JOURNAL = "journal";

    /** Parameter of the feed: the path of the key of the newest pod or Node that the worker has received. */
    public static final String SEEN = "seen";

    /** Parameter of the feed: the revision of that object. */
    public static final String SEEN_AT = "seenAt";

    /** Parameter of the feed: the worker understands {@link #DELTA_LINE}. */
    public static final String DELTAS = "deltas";

    /**
     * Line in the feed, before the existing objects: the {@code revision} of {@code SYNCED}, and the {@code buckets} whose objects
     * follow, as the bytes of a BitSet in base64.
     */
    public static final String BEGIN_LINE = "BEGIN";

    /** Line in the feed: the {@link TextDelta} between an object's revisions {@code base} and {@code revision}. */
    public static final String DELTA_LINE = "DELTA";

    private WorkerPaths() {}

    /** The path of a worker's {@link #FEED}, {@link #HEAD} or {@link #LEASE}. */
    public static String of(String node, String what) {
        return PREFIX + node + '/' + what;
    }

    /** The name of the node whose prefix a path has; empty for other paths. */
    public static String node(String path) {
        if (!path.startsWith(PREFIX)) {
            return "";
        }
        int end = path.indexOf('/', PREFIX.length());
        return end < 0 ? "" : path.substring(PREFIX.length(), end);
    }
}
