package io.spike.store.entry;

/** One entry of the event log: its header and its event, both unencrypted. Encrypted payloads are stored separately. */
public record Entry(Header header, Event event) {}
