package io.spike.store.policy;

/**
 * A right that a policy gave once.
 *
 * @param policy the version that gave it
 * @param ended sequence of the entry that ended that version, or closed the tenant to operators and to their policies
 */
public record RevokedPermission(ActivePolicy policy, long ended) {}
