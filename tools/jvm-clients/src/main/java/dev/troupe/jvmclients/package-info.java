/** Programs as Troupe's users write them, on the usual client libraries. They know nothing of Troupe. */
@NullMarked
package dev.troupe.jvmclients;

import org.jspecify.annotations.NullMarked;
