/** Translates a pod's spec into the configuration of its sandbox, containers and cgroups. */
@NullMarked
package dev.troupe.node.plan.config;

import org.jspecify.annotations.NullMarked;
