/** Restores, checks and shows the backups that a cluster makes by itself. */
@NullMarked
package dev.troupe.cli.backup;

import org.jspecify.annotations.NullMarked;
