package dev.troupe.protocol.history;

import dev.troupe.api.ResourceKey;

/**
 * What the journal knows of an event without loading it.
 *
 * @param key that of the event's object
 * @param bytes the size of the event
 */
public record ListedEvent(long revision, ResourceKey key, int bytes) {}
