package dev.troupe.resource.migration;

import dev.troupe.api.ResourceKey;
import dev.troupe.controller.ReconcileLoop;
import dev.troupe.protocol.controller.Controller;
import dev.troupe.protocol.history.SecretEncryption;
import org.apache.pekko.actor.typed.Behavior;

/** Runs each StorageVersionMigration. */
public final class StorageMigrationController implements Controller {
    private final SecretEncryption secrets;

    public StorageMigrationController(SecretEncryption secrets) {
        this.secrets = secrets;
    }

    @Override
    public Behavior<SelfChanged> start(ResourceKey key, Context context) {
        return ReconcileLoop.forObject(key, context, new StorageMigrationReconciler(key, context, secrets));
    }
}
