/** The node's HTTPS server, with a kubelet's API: logs, streams, metrics and the upload of images. */
@NullMarked
package dev.troupe.node.server;

import org.jspecify.annotations.NullMarked;
