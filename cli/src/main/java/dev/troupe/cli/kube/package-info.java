/** {@code troupe kube}: runs the pods of a manifest file on this machine, as {@code podman kube} does. */
@NullMarked
package dev.troupe.cli.kube;

import org.jspecify.annotations.NullMarked;
