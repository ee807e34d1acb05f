/** Tests of the logs that outlive their pods. */
@NullMarked
package dev.troupe.logarchive;

import org.jspecify.annotations.NullMarked;
