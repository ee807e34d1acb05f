/** The benchmark of kept logs. It shares the package of the classes that it measures, which are not public. */
@NullMarked
package dev.troupe.logarchive;

import org.jspecify.annotations.NullMarked;
