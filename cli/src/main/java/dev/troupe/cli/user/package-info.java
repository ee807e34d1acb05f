/** Issues and revokes the certificates of users. */
@NullMarked
package dev.troupe.cli.user;

import org.jspecify.annotations.NullMarked;
