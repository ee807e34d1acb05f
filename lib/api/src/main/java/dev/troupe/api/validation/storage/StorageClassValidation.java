package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Path;
import java.util.List;

/** Validates StorageClasses: provisioner, parameters and reclaim policy. Only expansion and topologies may change. */
public final class StorageClassValidation implements KindValidation {
    private static final List<String> POLICIES = List.of("Delete", "Retain");
    private static final List<String> MODES = List.of("Immediate", "WaitForFirstConsumer");
    private static final List<String> FIXED =
            List.of("parameters", "provisioner", "reclaimPolicy", "volumeBindingMode");

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode storageClass, Errors errors) {
        StorageRules.provisioner(Fields.text(storageClass, "provisioner"), Path.root("provisioner"), errors);
        StorageRules.parameters(storageClass, Path.root("parameters"), errors);
        String policy = Fields.text(storageClass, "reclaimPolicy");
        if (!policy.isEmpty() && !POLICIES.contains(policy)) {
            errors.notSupported(Path.root("reclaimPolicy"), policy, POLICIES);
        }
        Path modePath = Path.root("volumeBindingMode");
        String mode = Fields.text(storageClass, "volumeBindingMode");
        if (!Fields.has(storageClass, "volumeBindingMode")) {
            errors.required(modePath);
        } else if (!MODES.contains(mode)) {
            errors.notSupported(modePath, mode, MODES);
        }
        StorageRules.topologies(Fields.list(storageClass, "allowedTopologies"), Path.root("allowedTopologies"), errors);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        FIXED.forEach(field -> StorageRules.fixed(old, next, field, Path.root(field), errors));
    }
}
