package io.spike.api;

/**
 * Asks which logins and SPIFFE IDs a subject stands for.
 *
 * @param subject as in {@link GrantAccessRequest}; not a group, or a role that yields several SPIFFE IDs
 */
@Json
public record ResolveSubjectRequest(String subject) {}
