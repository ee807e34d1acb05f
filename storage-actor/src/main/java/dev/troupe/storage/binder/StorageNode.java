package dev.troupe.storage.binder;

import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import java.util.Map;

/**
 * A node on which volumes can be created.
 *
 * @param sizeLimit how it limits the size of local volumes
 */
record StorageNode(Map<String, String> labels, SizeLimit sizeLimit) {
    static StorageNode of(StoredObject object) {

        return new StorageNode(
                object.header().labels(), SizeLimit.of(object.metadata().annotation(SizeLimit.KEY)));
    }
}
