/** Talks to ACME servers, and answers their challenges. */
@NullMarked
package dev.troupe.ingresscertificates.adapter;

import org.jspecify.annotations.NullMarked;
