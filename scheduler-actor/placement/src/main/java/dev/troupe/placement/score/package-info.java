/** The scores, which rate nodes for a pod. They have the names of kube-scheduler's plugins. */
@NullMarked
package dev.troupe.placement.score;

import org.jspecify.annotations.NullMarked;
