package dev.troupe.admission.policy;

import com.fasterxml.jackson.databind.JsonNode;
import dev.troupe.admission.dynamic.ExpressionInputs;
import dev.troupe.admission.dynamic.Hook;
import dev.troupe.admission.dynamic.HookSource;
import dev.troupe.api.Kinds;
import dev.troupe.api.ResourceKey;
import dev.troupe.api.Resources;
import dev.troupe.conversion.Conversions;
import dev.troupe.expression.admission.ExpressionCompiler;
import dev.troupe.protocol.feed.ChangeFeed;
import dev.troupe.protocol.feed.FeedFilter;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.object.UnreadableObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The policies of one kind with their bindings, in the order of the policies' names.
 *
 * @param <R> the rules of such a policy
 */
public final class Policies<R> implements HookSource {
    private final String policyResource;
    private final String bindingResource;
    private final PolicyContext context;
    private final BiFunction<ExpressionCompiler, JsonNode, R> rules;
    private final BiFunction<AdmissionPolicy<R>, List<Binding>, Hook> hook;
    private final Map<String, AdmissionPolicy<R>> policies = new TreeMap<>();
    private final Map<String, Binding> bindings = new TreeMap<>();

    private Policies(
            String policyResource,
            String bindingResource,
            PolicyContext context,
            BiFunction<ExpressionCompiler, JsonNode, R> rules,
            BiFunction<AdmissionPolicy<R>, List<Binding>, Hook> hook) {
        this.policyResource = policyResource;
        this.bindingResource = bindingResource;
        this.context = context;
        this.rules = rules;
        this.hook = hook;
    }

    /** All ValidatingAdmissionPolicies. */
    public static HookSource validating(
            ExpressionInputs inputs, ChangeFeed feed, Kinds kinds, Conversions conversions) {
        return validating(inputs, filter -> parameters(feed, filter), kinds, conversions);
    }

    /** ValidatingAdmissionPolicies whose parameters need not be in the cluster. */
    public static HookSource validating(
            ExpressionInputs inputs,
            Function<FeedFilter, List<StoredObject>> parameters,
            Kinds kinds,
            Conversions conversions) {
        return new Policies<>(
                Resources.VALIDATING_POLICIES,
                Resources.VALIDATING_POLICY_BINDINGS,
                PolicyContext.of(inputs, parameters, kinds, conversions),
                Validations::new,
                ValidatingPolicy::new);
    }

    /** All MutatingAdmissionPolicies. */
    public static HookSource mutating(ExpressionInputs inputs, ChangeFeed feed, Kinds kinds, Conversions conversions) {
        return new Policies<>(
                Resources.MUTATING_POLICIES,
                Resources.MUTATING_POLICY_BINDINGS,
                PolicyContext.of(inputs, filter -> parameters(feed, filter), kinds, conversions),
                Mutations::new,
                MutatingPolicy::new);
    }

    /** The labels of an unreadable object are unknown, so any selector may match it. */
    private static List<StoredObject> parameters(ChangeFeed feed, FeedFilter filter) {
        for (ResourceKey key : feed.unreadable()) {
            if (filter.matching(_ -> true).test(UnreadableObjects.placeholder(key))) {
                throw new ConfigurationException(UnreadableObjects.problem(key));
            }
        }
        return feed.list(filter).objects();
    }

    @Override
    public Set<String> resources() {
        return Set.of(policyResource, bindingResource);
    }

    @Override
    public void put(StoredObject object) {
        if (object.key().resource().equals(policyResource)) {
            policies.put(object.key().name(), new AdmissionPolicy<>(object, context, rules));
        } else {
            bindings.put(object.key().name(), Binding.of(object));
        }
    }

    @Override
    public void remove(StoredObject object) {
        (object.key().resource().equals(policyResource) ? policies : bindings)
                .remove(object.key().name());
    }

    /** A policy without bindings has no effect. */
    @Override
    public List<Hook> hooks() {
        List<Hook> hooks = new ArrayList<>();
        for (AdmissionPolicy<R> policy : policies.values()) {
            List<Binding> own = bindings.values().stream()
                    .filter(binding -> binding.policy().equals(policy.name()))
                    .toList();
            if (!own.isEmpty()) {
                hooks.add(hook.apply(policy, own));
            }
        }
        return hooks;
    }
}
