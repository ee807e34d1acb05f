/** StorageVersionMigrations: rewriting the objects of a custom kind in its storage version. */
@NullMarked
package dev.troupe.resource.migration;

import org.jspecify.annotations.NullMarked;
