@NullMarked
package dev.troupe.httpproxy;

import org.jspecify.annotations.NullMarked;
