/** Says which past writes a policy would have refused. */
@NullMarked
package dev.troupe.history.policy;

import org.jspecify.annotations.NullMarked;
