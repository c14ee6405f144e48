package io.spike.store.entry;

/** One entry of the event log: header and facts. */
public record Entry(Header header, Event event) {}
