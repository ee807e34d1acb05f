/** Brings dumps of the JVMs in containers to the caller's machine. */
@NullMarked
package dev.troupe.apicommands.jvm;

import org.jspecify.annotations.NullMarked;
