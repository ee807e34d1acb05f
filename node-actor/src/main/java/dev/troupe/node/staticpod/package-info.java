/** Static pods: pods from files of this machine, and their mirror pods in the API (ADR 78). */
@NullMarked
package dev.troupe.node.staticpod;

import org.jspecify.annotations.NullMarked;
