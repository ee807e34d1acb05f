/** The training run of the build: nodes run under load, so that the JVM records their classes and profiles. */
@NullMarked
package dev.troupe.cli.aotcache;

import org.jspecify.annotations.NullMarked;
