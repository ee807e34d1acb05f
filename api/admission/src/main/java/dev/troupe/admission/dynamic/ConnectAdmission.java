package dev.troupe.admission.dynamic;

import dev.troupe.admission.AuditAnnotations;
import dev.troupe.admission.UnreadableRules;
import dev.troupe.api.ResourceKey;
import dev.troupe.protocol.object.UserInfo;
import dev.troupe.protocol.object.WriteRequest;
import java.util.List;

/** Admission of connections, which write no object: exec, attach, port forwarding and proxies. */
public final class ConnectAdmission {
    private final HookTable hooks;
    private final UnreadableRules unreadable;
    private final AuditAnnotations audit;

    public ConnectAdmission(HookTable hooks, UnreadableRules unreadable, AuditAnnotations audit) {
        this.unreadable = unreadable;
        this.hooks = hooks;
        this.audit = audit;
    }

    /**
     * The webhooks and policies that concern connections to this subresource.
     *
     * @throws dev.troupe.api.ApiException if one of the cluster's cannot be read
     */
    public HookTable.Selection select(ResourceKey target, String subresource, UserInfo caller) {
        unreadable.checkConnection(target, caller);
        return hooks.select(target.resource(), subresource, AdmissionOperation.CONNECT);
    }

    /**
     * Returns the warnings for the client.
     *
     * @throws dev.troupe.api.ApiException if the connection is refused
     */
    public List<String> check(AdmissionAttributes request, HookTable.Selection selected, WriteRequest identity) {
        AdmissionWarnings findings = AdmissionWarnings.withoutWrite(audit, identity);
        for (int i = 0; i < selected.mutating().size(); i++) {
            selected.mutating().get(i).mutate(request, "round_0_index_" + i, findings);
        }
        ValidatingAdmission.ask(selected.validating(), request, findings);
        return findings.warnings();
    }
}
