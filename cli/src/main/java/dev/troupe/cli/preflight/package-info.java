/**
 * Checks whether a machine can be a node, with kubeadm's names. Each is a pure function of facts that are read once.
 */
@NullMarked
package dev.troupe.cli.preflight;

import org.jspecify.annotations.NullMarked;
