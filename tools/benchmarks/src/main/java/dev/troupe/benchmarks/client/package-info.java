/** A minimal Kubernetes client, so that its cost is small compared with what is measured. */
@NullMarked
package dev.troupe.benchmarks.client;

import org.jspecify.annotations.NullMarked;
