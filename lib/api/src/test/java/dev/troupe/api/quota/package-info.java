@NullMarked
package dev.troupe.api.quota;

import org.jspecify.annotations.NullMarked;
