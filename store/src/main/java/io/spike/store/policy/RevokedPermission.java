package io.spike.store.policy;

/**
 * A permission that a policy once granted.
 *
 * @param policy the version that granted it
 * @param revokedAtSequence sequence of the entry that ended that version, or closed the tenant to operators and their policies
 */
public record RevokedPermission(ActivePolicy policy, long revokedAtSequence) {}
