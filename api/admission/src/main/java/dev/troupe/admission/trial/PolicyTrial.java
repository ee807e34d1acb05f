package dev.troupe.admission.trial;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.admission.dynamic.AdmissionAttributes;
import dev.troupe.admission.dynamic.AdmissionOperation;
import dev.troupe.admission.dynamic.ExpressionInputs;
import dev.troupe.admission.dynamic.NamespaceLookup;
import dev.troupe.admission.dynamic.ResourceType;
import dev.troupe.admission.policy.Policies;
import dev.troupe.api.ApiException;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.Resources;
import dev.troupe.protocol.object.StoredObject;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what the policies and Pod Security levels of a file would have done to writes. For one thread. */
public final class PolicyTrial {
    private static final String REVIEWS = "subjectaccessreviews.authorization.k8s.io";

    private final TrialContext context;
    private final boolean showsSecrets;
    private final List<String> notes = new ArrayList<>();
    private final PastNamespaces namespaces;
    private final TriedLevels levels;
    private final List<TriedPolicy> policies = new ArrayList<>();
    private final Map<String, List<ResourceType>> types = new HashMap<>();

    /**
     * @param items policies, bindings, parameters and Namespaces
     * @param level a Pod Security level for all namespaces, as {@code baseline} or {@code restricted:v1.30}; empty for none
     * @param namespace the namespace for parameters that name none
     * @throws ApiException if the objects are not valid, or need what the caller may not read
     */
    public PolicyTrial(JsonNode items, String level, String namespace, TrialContext context) {
        this.context = context;
        this.showsSecrets = context.authorizer().isAdministrator(context.caller());
        TrialFile file = new TrialFile(items, namespace, context, notes::add);
        this.namespaces = new PastNamespaces(file.all(Resources.NAMESPACES), context);
        this.levels = new TriedLevels(level, file.all(Resources.NAMESPACES));
        ExpressionInputs inputs = new ExpressionInputs(new NamespaceLookup(namespaces::get), context.authorizer());
        for (StoredObject object : file.all(Resources.VALIDATING_POLICIES)) {
            TriedPolicy policy = new TriedPolicy(
                    object,
                    file.bindingsOf(object),
                    Policies.validating(inputs, file::parameters, context.kinds(), context.conversions()));
            if (policy.asksAuthorizer() && !context.allows("create", REVIEWS, "", "")) {
                throw ApiException.forbidden(
                        object.key(),
                        "it asks for the rights of others, and User \""
                                + context.caller().user() + "\" cannot create " + REVIEWS);
            }
            policies.add(policy);
        }
        if (policies.isEmpty() && levels.isEmpty()) {
            throw ApiException.badRequest("there is nothing to try: give a ValidatingAdmissionPolicy, a binding, a"
                    + " Namespace with Pod Security labels, or a Pod Security level");
        }
    }

    /** What was assumed or ignored. */
    public List<String> notes() {
        return List.copyOf(notes);
    }

    /** The resources whose writes it may concern. As in admission, its own configuration is not among them. */
    public Set<String> resources() {
        return context.kinds().all().stream()
                .filter(kind -> !kind.group().equals("admissionregistration.k8s.io"))
                .filter(kind -> levels.concerns(kind.resource()) || isConcerned(kind))
                .map(KindDefinition::resource)
                .collect(Collectors.toSet());
    }

    private boolean isConcerned(KindDefinition kind) {
        return Stream.concat(Stream.of(""), kind.subresources().stream().map(KindDefinition.Subresource::name))
                .anyMatch(part -> Arrays.stream(AdmissionOperation.values())
                        .anyMatch(operation -> !concerned(kind, part, operation).isEmpty()));
    }

    private List<TriedPolicy> concerned(KindDefinition kind, String subresource, AdmissionOperation operation) {
        List<ResourceType> versions = types(kind, subresource);
        return policies.stream()
                .filter(policy ->
                        !versions.isEmpty() && policy.hook().scope().mayMatch(operation, versions, subresource))
                .toList();
    }

    private List<ResourceType> types(KindDefinition kind, String subresource) {
        return types.computeIfAbsent(
                kind.resource() + '/' + subresource, _ -> ResourceType.of(kind, subresource, context.conversions()));
    }

    /** Tells it a Namespace as it was for the following writes. */
    public void putNamespace(StoredObject namespace) {
        namespaces.put(namespace);
    }

    /**
     * A finding for each policy and level whose rules name the write.
     *
     * @throws TrialStopped at a limit, and for parameters that the caller may not read
     */
    public List<TrialFinding> check(PastWrite write) {
        List<TrialFinding> findings = new ArrayList<>();
        levels.check(write).ifPresent(findings::add);
        for (TriedPolicy policy : concerned(write.kind(), write.subresource(), write.operation())) {
            context.checkTime().run();
            findings.add(check(write, policy));
        }
        return findings;
    }

    private TrialFinding check(PastWrite write, TriedPolicy policy) {
        if (write.isOfSecret() && policy.readsSecrets() && (!showsSecrets || write.isErased())) {
            return policy.untried(
                    showsSecrets
                            ? "the content of deleted Secrets is erased"
                            : "only administrators can try a policy on the content of Secrets");
        }
        AdmissionAttributes request;
        try {
            request = write.attributes(types(write.kind(), write.subresource()), context.conversions(), showsSecrets);
        } catch (ApiException conversion) {
            return policy.untried(conversion.text());
        }
        String namespace = request.namespace();
        if (policy.readsNamespace() && !namespace.isEmpty() && !namespaces.isReadable(namespace)) {
            return policy.untried("the policy looks at the Namespace, which you may not get");
        }
        return policy.check(write, request, write.isOfSecret() && showsSecrets);
    }
}
