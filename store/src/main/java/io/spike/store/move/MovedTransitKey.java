package io.spike.store.move;

import io.spike.store.transit.TransitKey;

/** A transit key in a tenant export. The chunk that holds it closes the key. */
public record MovedTransitKey(String name, TransitKey key) {}
