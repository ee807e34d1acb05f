/** The benchmark of the recording of usage. It shares the package of the classes that it measures, which are not public. */
@NullMarked
package dev.troupe.usagehistory;

import org.jspecify.annotations.NullMarked;
