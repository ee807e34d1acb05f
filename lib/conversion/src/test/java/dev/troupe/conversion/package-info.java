@NullMarked
package dev.troupe.conversion;

import org.jspecify.annotations.NullMarked;
