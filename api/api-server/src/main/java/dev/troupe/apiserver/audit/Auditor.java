package dev.troupe.apiserver.audit;

import dev.troupe.admission.AuditAnnotations;
import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.audit.AuditSettings.Mode;
import dev.troupe.authentication.Authenticator;
import dev.troupe.authorization.HistoryPaths;
import dev.troupe.host.file.DurableFiles;
import dev.troupe.host.file.RotatingFile;
import dev.troupe.httpserver.AuditTrail;
import dev.troupe.httpserver.RequestContext;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.node.WorkerPaths;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteRequest;
import dev.troupe.protocol.pod.SnapshotHooks;
import dev.troupe.rbac.RbacIndex;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The audit log of an API server: its policy, its file, and the requests in progress. */
public final class Auditor implements AuditAnnotations, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Auditor.class);

    private final AuditPolicy policy;
    private final AuditLog log;
    private final boolean strict;
    private final AccessReason reasons;
    private final InstantSource clock;
    private final Set<AuditedRequest> open = ConcurrentHashMap.newKeySet();
    /** The requests whose writes admission may annotate, by their own UserInfo objects. */
    private final Map<UserInfo, AuditedRequest> byCaller = Collections.synchronizedMap(new IdentityHashMap<>());

    private volatile ChangeFeed.@Nullable Subscription hookRuns;

    private Auditor(AuditPolicy policy, AuditLog log, boolean strict, AccessReason reasons, InstantSource clock) {
        this.policy = policy;
        this.log = log;
        this.strict = strict;
        this.reasons = reasons;
        this.clock = clock;
    }

    /**
     * Opens the log; null without a policy.
     *
     * @throws IllegalArgumentException if the policy is invalid or the file cannot be opened
     */
    public static @Nullable Auditor open(
            AuditSettings settings,
            Set<String> fullAccessGroups,
            RbacIndex roles,
            ChangeFeed feed,
            InstantSource clock) {
        if (settings.policyFile().isEmpty()) {
            return null;
        }
        AuditPolicy policy = PolicyFile.read(settings.policyFile().get());
        RotatingFile file;
        try {
            file = openFile(settings, clock);
        } catch (IOException e) {
            throw new IllegalArgumentException(
                    "cannot open the audit log " + settings.logFile().toAbsolutePath() + ": " + Failures.text(e), e);
        }
        LOG.info("audit log in {}", settings.logFile());
        Auditor auditor = new Auditor(
                policy,
                new AuditLog(file, settings.mode(), settings.bufferBytes(), new LostEvents(System::nanoTime)),
                settings.mode() == Mode.BLOCKING_STRICT,
                new AccessReason(fullAccessGroups, roles, feed),
                clock);
        FeedFilter hookRuns = FeedFilter.of(Resources.EVENTS).matching(event -> SnapshotHooks.isEvent(event.key()));
        auditor.hookRuns = feed.subscribe(hookRuns, feed.head(), new AuditedHooks(auditor));
        return auditor;
    }

    static RotatingFile openFile(AuditSettings settings, InstantSource clock) throws IOException {
        Path path = settings.logFile().toAbsolutePath();
        OldFiles oldFiles = new OldFiles(path, settings.maxBackups(), settings.maxAge(), clock);
        return RotatingFile.open(path, DurableFiles.Access.PRIVATE, settings.maxBytes(), oldFiles);
    }

    /** Begins the trail of a request, before its authentication. */
    public AuditTrail follow(RequestContext requestContext, RequestInfo info) {
        String id = RequestContext.sentId(requestContext.request());
        RequestContext.ID_HEADER.respond(requestContext.request(), id);
        return new AuditedRequest(this, requestContext, info, id, Authenticator.ANONYMOUS, isLasting(info));
    }

    private static boolean isLasting(RequestInfo info) {
        return info.mayLast()
                || (info.verb().equals("get")
                        && (HistoryPaths.covers(info.path())
                                || !WorkerPaths.node(info.path()).isEmpty()));
    }

    AuditPolicy policy() {
        return policy;
    }

    /** Whether requests fail if their first event cannot be written. */
    boolean isStrict() {
        return strict;
    }

    Instant now() {
        return clock.instant();
    }

    String reason(UserInfo caller, RequestInfo info) {
        return reasons.of(caller, info);
    }

    CompletableFuture<Boolean> write(AuditEvent event) {
        return log.write(event);
    }

    CompletableFuture<Boolean> room() {
        return log.room();
    }

    void open(AuditedRequest request) {
        open.add(request);
    }

    void open(UserInfo caller, AuditedRequest request) {
        byCaller.put(caller, request);
    }

    @Override
    public void add(WriteRequest request, String key, String value) {
        AuditedRequest audited = byCaller.get(request.options().caller());
        if (audited != null) {
            audited.annotate(key, value);
        }
    }

    void closed(AuditedRequest request) {
        byCaller.remove(request.caller());
        open.remove(request);
    }

    /** Writes the last events of all requests; call this after the server has stopped. */
    @Override
    public void close() {
        if (hookRuns instanceof ChangeFeed.Subscription subscription) {
            subscription.close();
        }
        List.copyOf(open).forEach(AuditedRequest::abandon);
        log.close();
    }
}
