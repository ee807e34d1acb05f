@NullMarked
package dev.troupe.history.policy;

import org.jspecify.annotations.NullMarked;
