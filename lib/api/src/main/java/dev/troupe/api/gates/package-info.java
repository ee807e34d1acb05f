/** Feature gates with the defaults of the implemented Kubernetes release. */
@NullMarked
package dev.troupe.api.gates;

import org.jspecify.annotations.NullMarked;
