@NullMarked
package dev.troupe.api.tree;

import org.jspecify.annotations.NullMarked;
