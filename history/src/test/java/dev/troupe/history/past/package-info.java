@NullMarked
package dev.troupe.history.past;

import org.jspecify.annotations.NullMarked;
