@NullMarked
package dev.troupe.apiserver.past;

import org.jspecify.annotations.NullMarked;
