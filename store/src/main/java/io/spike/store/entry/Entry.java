package io.spike.store.entry;

/**
 * One entry of the event log: header and facts.
 *
 * @param header the unencrypted fields common to all kinds
 * @param event the facts, matching the header's kind
 */
public record Entry(Header header, Event event) {}
