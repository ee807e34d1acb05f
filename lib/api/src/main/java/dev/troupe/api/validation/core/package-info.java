/** The rules for nodes, namespaces, ConfigMaps, Secrets, events, leases, quotas and classes of pods. */
@NullMarked
package dev.troupe.api.validation.core;

import org.jspecify.annotations.NullMarked;
