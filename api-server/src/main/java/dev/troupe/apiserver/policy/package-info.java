/** Says which past writes a policy would have refused. */
@NullMarked
package dev.troupe.apiserver.policy;

import org.jspecify.annotations.NullMarked;
