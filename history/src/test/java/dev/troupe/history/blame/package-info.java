@NullMarked
package dev.troupe.history.blame;

import org.jspecify.annotations.NullMarked;
