package dev.troupe.httpserver;

import java.util.Iterator;

/** The JSON text of a list, which can be converted to another format a few items at a time. */
public interface JsonList extends Body {
    /** The JSON object with all fields except the items, which follow them. */
    byte[] withoutItems();

    /** JSON objects whose only field has the next items; at least one. */
    Iterator<byte[]> batches();
}
