package io.spike.store.projection;

/** A secret's SPIKE path, with the sequence of its first entry. */
public record SecretPath(String full, long first) {}
