/** The benchmark of flow control. It shares the package of the classes that it measures, which are not public. */
@NullMarked
package dev.troupe.apiserver.flowcontrol;

import org.jspecify.annotations.NullMarked;
