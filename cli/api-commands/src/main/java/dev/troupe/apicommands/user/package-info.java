/** Issues and revokes the certificates of users. */
@NullMarked
package dev.troupe.apicommands.user;

import org.jspecify.annotations.NullMarked;
