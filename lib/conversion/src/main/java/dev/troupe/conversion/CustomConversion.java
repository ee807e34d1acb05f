package dev.troupe.conversion;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.KindDefinition;
import dev.troupe.api.KindDefinition.CustomVersions;
import dev.troupe.api.format.ObjectFormat;
import dev.troupe.api.format.ObjectFormats;
import dev.troupe.protocol.object.StoredObject;

/**
 * Between versions of a custom kind that differ only in their schemas. Objects that were stored under an earlier
 * definition get the defaults of the present one.
 */
public class CustomConversion implements Conversion {
    final KindDefinition kind;
    final CustomVersions custom;
    final String version;

    public CustomConversion(KindDefinition kind, CustomVersions custom, String version) {
        this.kind = kind;
        this.custom = custom;
        this.version = version;
    }

    @Override
    public boolean changes() {
        return !version.equals(kind.version());
    }

    @Override
    public boolean changes(StoredObject object) {
        // An entity may have stored the object before its node knew the present definition.
        return changes()
                || object.revision() < custom.revision()
                || !object.apiVersion().equals(kind.apiVersion());
    }

    @Override
    public ObjectNode toServed(ObjectNode stored) {
        ObjectFormat format = ObjectFormats.of(custom, version);
        ObjectNode served = format.renewed(stored);
        format.complete(served);
        return served;
    }

    @Override
    public ObjectNode toStored(ObjectNode served) {
        if (served.has("apiVersion")) {
            served.put("apiVersion", kind.apiVersion());
        }
        return served;
    }
}
