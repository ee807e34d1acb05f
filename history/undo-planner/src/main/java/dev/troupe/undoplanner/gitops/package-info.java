/** What Argo CD, Flux and Helm record about the objects that they manage (ADR 121). */
@NullMarked
package dev.troupe.undoplanner.gitops;

import org.jspecify.annotations.NullMarked;
