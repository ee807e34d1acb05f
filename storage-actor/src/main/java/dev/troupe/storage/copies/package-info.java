/** The node's side of VolumeCopies: it takes, sends, receives and installs copies of local volumes (ADR 102). */
@NullMarked
package dev.troupe.storage.copies;

import org.jspecify.annotations.NullMarked;
