/**
 * Reads Kubernetes' published artifacts and generates the resources of the module api. Runs in a separate JVM during
 * its build.
 */
@NullMarked
package dev.troupe.schemagenerator;

import org.jspecify.annotations.NullMarked;
