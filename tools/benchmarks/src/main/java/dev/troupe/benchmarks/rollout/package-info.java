/** The way of the pods of one Deployment, on any cluster, with kubelets that the client fakes. */
@NullMarked
package dev.troupe.benchmarks.rollout;

import org.jspecify.annotations.NullMarked;
