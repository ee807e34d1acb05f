/** Sends the same requests to Troupe and to Kubernetes, and compares the responses. */
@NullMarked
package dev.troupe.benchmarks.differences;

import org.jspecify.annotations.NullMarked;
