/** Requests the backups of local volumes, and their return in a cluster that was restored from its backup. */
@NullMarked
package dev.troupe.storage.backup;

import org.jspecify.annotations.NullMarked;
