@NullMarked
package dev.troupe.api.limits;

import org.jspecify.annotations.NullMarked;
