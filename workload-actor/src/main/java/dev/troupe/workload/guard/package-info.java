/** The controller that undoes bad changes of workloads, and restarts workloads whose ConfigMaps or Secrets change. */
@NullMarked
package dev.troupe.workload.guard;

import org.jspecify.annotations.NullMarked;
