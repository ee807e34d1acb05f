package dev.troupe.api.validation.storage;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.quantity.Quantity;
import dev.troupe.api.validation.common.Errors;
import dev.troupe.api.validation.common.Fields;
import dev.troupe.api.validation.common.KindValidation;
import dev.troupe.api.validation.common.LabelRules;
import dev.troupe.api.validation.common.NameRule;
import dev.troupe.api.validation.common.Names;
import dev.troupe.api.validation.common.Path;
import dev.troupe.api.validation.common.ResourceQuantities;
import org.jspecify.annotations.Nullable;

/**
 * Validates CSIStorageCapacities: the free capacity of a class in a part of the cluster. Class and part are immutable.
 */
public final class CsiStorageCapacityValidation implements KindValidation {

    @Override
    public NameRule names() {
        return NameRule.DNS_SUBDOMAIN;
    }

    @Override
    public void content(ObjectNode capacity, Errors errors) {
        LabelRules.selector(Fields.object(capacity, "nodeTopology"), Path.root("nodeTopology"), errors);
        String storageClass = Fields.text(capacity, "storageClassName");
        errors.invalid(Path.root("storageClassName"), storageClass, Names.dnsSubdomain(storageClass));
        @Nullable Quantity amount = ResourceQuantities.parse(capacity.path("capacity"));
        if (amount != null && amount.signum() < 0) {
            errors.invalid(Path.root("capacity"), amount.toString(), Errors.NEGATIVE);
        }
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, Errors errors) {
        for (String field : new String[] {"nodeTopology", "storageClassName"}) {
            StorageRules.fixed(old, next, field, Path.root(field), errors);
        }
    }
}
