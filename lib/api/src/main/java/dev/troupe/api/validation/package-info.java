/**
 * Validation of objects, with the messages and paths of Kubernetes.
 *
 * <p>{@link dev.troupe.api.validation.Validation} is the entry point. It applies {@code MetadataRules} to every object
 * and then the {@code KindValidation} in its table; a kind without an entry needs no code. Each part (ports, volumes,
 * probes, …) has a class with rules. They receive the part, its {@code Path} and an {@code Errors} for the result, and
 * read trees through {@code Fields}, so that no unexpected value causes an exception. If Kubernetes reports an error
 * with an unexpected path (taints below metadata, sub-paths without an index), the rules use the same path.
 */
@NullMarked
package dev.troupe.api.validation;

import org.jspecify.annotations.NullMarked;
