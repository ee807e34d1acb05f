/** {@code troupe ui}: the cluster's web page at a port of this machine, with the rights of the user's kubeconfig. */
@NullMarked
package dev.troupe.apicommands.ui;

import org.jspecify.annotations.NullMarked;
