/** Says who set each field of an object. */
@NullMarked
package dev.troupe.apiserver.blame;

import org.jspecify.annotations.NullMarked;
