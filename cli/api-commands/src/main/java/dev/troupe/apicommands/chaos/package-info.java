/** {@code troupe chaos}: breaks parts of a cluster by a scenario, repairs them, and reports what clients saw. */
@NullMarked
package dev.troupe.apicommands.chaos;

import org.jspecify.annotations.NullMarked;
