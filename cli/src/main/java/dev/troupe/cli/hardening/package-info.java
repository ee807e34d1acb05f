/**
 * {@code troupe check}: compares a running node with the CIS Kubernetes Benchmark. If possible, a row is checked on the
 * node itself, by its files, its settings and its responses.
 */
@NullMarked
package dev.troupe.cli.hardening;

import org.jspecify.annotations.NullMarked;
