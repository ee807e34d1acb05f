/** Local volumes for their users: the list, the operations, and the copies that need attention. */
@NullMarked
package dev.troupe.apicommands.volume;

import org.jspecify.annotations.NullMarked;
