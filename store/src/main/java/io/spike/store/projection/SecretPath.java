package io.spike.store.projection;

/**
 * A secret's path.
 *
 * @param full its SPIKE path
 * @param first sequence of its first entry
 */
public record SecretPath(String full, long first) {}
