/** What the rules of all kinds share: paths of fields, errors, names, labels and metadata. */
@NullMarked
package dev.troupe.api.validation.common;

import org.jspecify.annotations.NullMarked;
