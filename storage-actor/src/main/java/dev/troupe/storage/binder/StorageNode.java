package dev.troupe.storage.binder;

import dev.troupe.protocol.node.ClusterVersion;
import dev.troupe.protocol.object.StoredObject;
import dev.troupe.protocol.volume.SizeLimit;
import java.util.Map;

/**
 * A node on which volumes can be created.
 *
 * @param sizeLimit how it limits the size of local volumes
 * @param lacksLimit see {@link SizeLimit#isLacking}
 * @param version claims with a data source may wait for its upgrade
 */
record StorageNode(Map<String, String> labels, SizeLimit sizeLimit, boolean lacksLimit, ClusterVersion version) {
    static StorageNode of(StoredObject object) {

        return new StorageNode(
                object.header().labels(),
                SizeLimit.of(object.metadata().annotation(SizeLimit.KEY)),
                SizeLimit.isLacking(object),
                ClusterVersion.of(object.asNode()));
    }
}
