/** The schemas of Kubernetes' types: their fields, descriptions, and the merge rules of lists and maps. */
@NullMarked
package dev.troupe.api.schema;

import org.jspecify.annotations.NullMarked;
