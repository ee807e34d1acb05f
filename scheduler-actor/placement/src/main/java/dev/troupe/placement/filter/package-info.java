/** The filters, which exclude nodes for a pod. They have the names of kube-scheduler's plugins. */
@NullMarked
package dev.troupe.placement.filter;

import org.jspecify.annotations.NullMarked;
