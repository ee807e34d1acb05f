package dev.troupe.cli.hardening;

import com.typesafe.config.Config;
import dev.troupe.api.Failures;
import dev.troupe.api.Resources;
import dev.troupe.apiserver.audit.AuditPolicy;
import dev.troupe.apiserver.audit.AuditSettings;
import dev.troupe.apiserver.audit.Level;
import dev.troupe.apiserver.audit.PolicyFile;
import dev.troupe.httpserver.RequestInfo;
import dev.troupe.protocol.object.UserInfo;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/** The rows about the audit log. */
final class AuditRows {
    private static final Duration CIS_AGE = Duration.ofDays(30);
    private static final int CIS_FILES = 10;
    private static final long CIS_BYTES = 100_000_000;

    private static final UserInfo SOMEBODY = new UserInfo("somebody", List.of("system:authenticated"));

    /** Requests whose content must not be in the log. */
    private static final List<RequestInfo> CONFIDENTIAL = List.of(
            request("get", "", Resources.SECRETS, ""),
            request("get", "", Resources.CONFIG_MAPS, ""),
            request("create", "authentication.k8s.io", "tokenreviews", ""));

    /** Further requests that must be in the log. */
    private static final List<RequestInfo> IMPORTANT = List.of(
            request("create", "", Resources.PODS, ""),
            request("patch", "", Resources.PODS, ""),
            request("create", "apps", "deployments", ""),
            request("patch", "apps", "deployments", ""),
            request("create", "", Resources.PODS, "exec"),
            request("create", "", Resources.PODS, "portforward"),
            request("create", "", Resources.PODS, "proxy"),
            request("create", "", Resources.SERVICES, "proxy"));

    static final List<BenchmarkRow> ROWS = List.of(
            row("1.2.16", "there is an audit log", settings -> Finding.passed("it is " + settings.logFile())),
            row(
                    "1.2.17",
                    "the audit log is kept for 30 days",
                    settings -> Finding.of(
                            settings.maxAge().isZero() || settings.maxAge().compareTo(CIS_AGE) >= 0,
                            "troupe.api.audit.max-age = " + settings.maxAge().toDays() + " d")),
            row(
                    "1.2.18",
                    "10 old parts of the audit log are kept",
                    settings -> Finding.of(
                            settings.maxBackups() == 0 || settings.maxBackups() >= CIS_FILES,
                            "troupe.api.audit.max-backups = " + settings.maxBackups())),
            row(
                    "1.2.19",
                    "the audit log's parts have 100 MB",
                    settings -> Finding.of(
                            settings.maxBytes() == 0 || settings.maxBytes() >= CIS_BYTES,
                            "troupe.api.audit.max-size = " + settings.maxBytes() + " bytes")),
            row(
                    "3.2.1",
                    "there is an audit policy",
                    settings -> Finding.passed("it is " + settings.policyFile().orElseThrow())),
            row("3.2.2", "the audit policy covers what matters", AuditRows::coverage));

    private AuditRows() {}

    private static BenchmarkRow row(String id, String title, Function<AuditSettings, Finding> rule) {
        return new BenchmarkRow(
                id, title, node -> node.administrator() == null ? ApiRows.NO_API : check(node.settings(), rule));
    }

    static Finding check(Config config, Function<AuditSettings, Finding> rule) {
        AuditSettings settings = AuditSettings.from(config);
        return settings.policyFile().isEmpty()
                ? Finding.failed("troupe.api.audit.policy-file is not set, so no audit log is written")
                : rule.apply(settings);
    }

    /** Whether the policy logs the important requests, and no confidential content. */
    static Finding coverage(AuditSettings settings) {
        AuditPolicy policy;
        try {
            policy = PolicyFile.read(settings.policyFile().orElseThrow());
        } catch (IllegalArgumentException e) {
            return Finding.failed(Failures.text(e));
        }
        List<String> gaps = new ArrayList<>();
        for (RequestInfo request : CONFIDENTIAL) {
            if (policy.decide(SOMEBODY, request).level().covers(Level.REQUEST)) {
                gaps.add("the content of " + request.resource() + " is logged");
            }
        }
        Stream.concat(CONFIDENTIAL.stream(), IMPORTANT.stream())
                .filter(request -> policy.decide(SOMEBODY, request).level() == Level.NONE)
                .forEach(request -> gaps.add(request.verb() + ' ' + request.resource()
                        + (request.subresource().isEmpty() ? "" : '/' + request.subresource()) + " is not logged"));
        return gaps.isEmpty()
                ? Finding.passed("it logs access to Secrets, changes of pods, and commands in them")
                : Finding.failed(String.join("; ", gaps));
    }

    private static RequestInfo request(String verb, String group, String resource, String subresource) {
        return new RequestInfo(true, verb, "", group, "v1", "default", resource, "some", subresource);
    }
}
