/**
 * Runs Troupe in a container of Docker or podman. This package is no part of the public API.
 *
 * <p>It also runs outside the JVM of the tests, where there is no JUnit. The part outside the container must work on macOS and Windows.
 */
@NullMarked
package dev.troupe.junit.engine;

import org.jspecify.annotations.NullMarked;
