@NullMarked
package dev.troupe.history.query;

import org.jspecify.annotations.NullMarked;
