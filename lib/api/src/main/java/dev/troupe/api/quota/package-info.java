/** ResourceQuota: what an object uses, and to which quotas it counts. */
@NullMarked
package dev.troupe.api.quota;

import org.jspecify.annotations.NullMarked;
