@NullMarked
package dev.troupe.apiserver.blame;

import org.jspecify.annotations.NullMarked;
