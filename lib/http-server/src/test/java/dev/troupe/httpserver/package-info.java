@NullMarked
package dev.troupe.httpserver;

import org.jspecify.annotations.NullMarked;
