/** {@code troupe fork}: a copy of any cluster on this machine, with root or without. */
@NullMarked
package dev.troupe.cli.fork;

import org.jspecify.annotations.NullMarked;
