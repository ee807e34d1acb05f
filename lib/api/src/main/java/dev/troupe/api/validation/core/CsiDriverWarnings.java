package dev.troupe.api.validation.core;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.troupe.api.Json;
import dev.troupe.api.validation.common.KindWarnings;
import java.util.List;

/** Warns about CSIDrivers. */
public final class CsiDriverWarnings implements KindWarnings {
    @Override
    public void create(ObjectNode object, List<String> warnings) {
        SettingWarnings.csiDriver(Json.object(), object, warnings);
    }

    @Override
    public void update(ObjectNode old, ObjectNode next, List<String> warnings) {
        SettingWarnings.csiDriver(old, next, warnings);
    }
}
