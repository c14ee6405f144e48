package io.spike.api;

/**
 * Asks who has access to what.
 *
 * @param subject as in {@link GrantAccessRequest}; empty for everyone
 * @param path as in {@link GrantAccessRequest}; empty for everything that the caller administers or audits
 * @param allHolders lists every identity of an entry, not only the first 100
 * @param rulesOnly leaves out past use and known identities, which take most of the time. Earlier releases ignore it
 */
@Json(required = {})
@OmitEmpty
public record ListAccessRequest(String subject, String path, boolean allHolders, boolean rulesOnly) {

  public ListAccessRequest(String subject, String path) {
    this(subject, path, false);
  }

  public ListAccessRequest(String subject, String path, boolean allHolders) {
    this(subject, path, allHolders, false);
  }
}
