package io.spike.api;

import java.util.stream.Stream;

/**
 * Asks how audit records name a subject.
 *
 * @param subject as in {@link GrantAccessRequest}; not a group, or a role that yields several SPIFFE IDs
 */
@Json
public record ResolveSubjectRequest(String subject) {

  /** Whether the text starts like a person, a group, a login role or a service account, and not like a login. */
  public static boolean hasKeyword(String text) {
    return Stream.of("person:", "group:", "role:", "serviceaccount:", "system:serviceaccount:")
        .anyMatch(text::startsWith);
  }
}
