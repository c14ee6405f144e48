package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/audit/uses}, which returns a {@link SecretUsesAnswer}: who used a secret, or which secrets an
 * identity used. Without a filter, lists current versions known to identities that have lost read access.
 *
 * @param path the secret's path; empty for any
 * @param actor a SPIFFE ID, or a subject as in {@link ResolveSubjectRequest}; empty for any
 * @param since the start time, inclusive
 * @param until the end time, exclusive
 * @param after {@code next} of the previous page
 * @param ignoreKeys keys that hold nothing secret, such as a user name: their values are not followed into other
 *     versions
 * @param login {@code ISSUER:SUBJECT} in place of {@code path} and {@code actor}, for the uses under all its IDs. Case is
 *     ignored, and {@code *} matches any text
 * @param copies whether to follow values into other secrets; by default, only if there is no {@code path}
 * @param allKeys whether to count ordinary settings, and keys that are marked as not secret
 * @param asCurrent with {@code path}, a version to treat as the current one, to check it before a rollback or undelete
 * @param progress whether pages should say how far the scan is
 * @param within for the rotation debt, at most 100 secrets or folders to list; their values may have been exposed
 *     anywhere. Earlier releases ignore it
 * @param hint for a quick warning. With {@code path}, it involves no other node, so counts and last times can lack ten minutes
 *     of repeated reads. With {@code within}, it can miss a value that was moved there from a version that is no longer kept
 */
@Json
@OmitEmpty
public record SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until,
    String after, List<String> ignoreKeys, String login, @Nullable Boolean copies, boolean allKeys, long asCurrent,
    boolean progress, List<String> within, boolean hint) {

  public static final int MAX_WITHIN = 100;

  public SecretUsesRequest {
    ignoreKeys = List.copyOf(ignoreKeys);
    within = List.copyOf(within);
  }

  public SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until, String after,
      List<String> ignoreKeys) {
    this(path, actor, since, until, after, ignoreKeys, "");
  }

  /** Without progress. */
  public SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until, String after,
      List<String> ignoreKeys, String login, @Nullable Boolean copies, boolean allKeys, long asCurrent) {
    this(path, actor, since, until, after, ignoreKeys, login, copies, allKeys, asCurrent, false, List.of(), false);
  }

  /** With the default options. */
  public SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until, String after,
      List<String> ignoreKeys, String login) {
    this(path, actor, since, until, after, ignoreKeys, login, null, false, 0);
  }

  /** Follows the values of all keys. */
  public SecretUsesRequest(String path, String actor, @Nullable Instant since, @Nullable Instant until, String after) {
    this(path, actor, since, until, after, List.of());
  }

  /** Returns this request continued at a page's cursor. */
  public SecretUsesRequest after(String next) {
    return new SecretUsesRequest(path, actor, since, until, next, ignoreKeys, login, copies, allKeys, asCurrent,
        progress, within, hint);
  }

  public SecretUsesRequest withCopies(boolean follow) {
    return new SecretUsesRequest(path, actor, since, until, after, ignoreKeys, login, follow, allKeys, asCurrent,
        progress, within, hint);
  }

  public SecretUsesRequest withProgress() {
    return new SecretUsesRequest(path, actor, since, until, after, ignoreKeys, login, copies, allKeys, asCurrent, true,
        within, hint);
  }

  /** Returns this request for the debt of only these secrets or folders. */
  public SecretUsesRequest withinPaths(List<String> paths) {
    return new SecretUsesRequest(path, actor, since, until, after, ignoreKeys, login, copies, allKeys, asCurrent,
        progress, paths, hint);
  }

  /** Returns this request with {@link #hint}. */
  public SecretUsesRequest asHint() {
    return new SecretUsesRequest(path, actor, since, until, after, ignoreKeys, login, copies, allKeys, asCurrent,
        progress, within, true);
  }

  /** Whether {@link #within} selects the secret at a path. */
  public boolean includes(String secret) {
    return within.isEmpty() || within.stream().anyMatch(folder -> isWithin(secret, folder));
  }

  /** Like {@link #includes}, but also true for a folder, written with its slash, in which something is selected. */
  public boolean reaches(String path) {
    return includes(path) || (path.endsWith("/") && within.stream().anyMatch(selected -> selected.startsWith(path)));
  }

  /** Whether a path is the other one, or is in that folder. */
  public static boolean isWithin(String path, String folder) {
    return path.equals(folder) || path.startsWith(folder.endsWith("/") ? folder : folder + "/");
  }

  /** {@link #copies}, or its default. */
  public boolean followsCopies() {
    return copies == null ? path.isEmpty() : copies;
  }
}
