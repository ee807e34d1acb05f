@NullMarked
package dev.troupe.apiserver.policy;

import org.jspecify.annotations.NullMarked;
