package io.spike.api;

/**
 * Asks which logins and SPIFFE IDs a subject stands for.
 *
 * @param subject as in {@link GrantAccessRequest}; not a group, or a role that yields several SPIFFE IDs
 * @param subjectAsActor whether the response's {@code actor} may be a subject; otherwise a subject that needs this gets 409
 */
@Json
public record ResolveSubjectRequest(String subject, @OmitEmpty boolean subjectAsActor) {

  /** Accepts any filter. */
  public ResolveSubjectRequest(String subject) {
    this(subject, true);
  }
}
