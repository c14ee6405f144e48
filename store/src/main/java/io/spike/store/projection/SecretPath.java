package io.spike.store.projection;

/** A secret's full path, including its tenant prefix, with the sequence of the log entry that created it. */
public record SecretPath(String fullPath, long firstSequence) {}
