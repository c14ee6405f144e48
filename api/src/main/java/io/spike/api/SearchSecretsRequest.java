package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/search}, which returns a {@link SearchSecretsResponse}. A secret must match all filters.
 *
 * @param prefix the path prefix; empty for all
 * @param type null for any
 * @param selector a Kubernetes label selector, such as {@code app=shop,tier in (web,db),!legacy}; empty for any labels
 * @param expiresBefore only secrets whose {@link SecretInfo#expiryTime} or renewal date is earlier, including those that have expired; null for any
 * @param after {@link SearchSecretsResponse#next} of the previous page; empty for the first
 * @param limit the page size, 1 to {@link Limits#MAX_NAMES}; 0 for the maximum
 * @param due only secrets that are due for renewal. As in the cluster's status, an operator's search across tenants omits
 *     closed ones
 */
@Json(required = {})
public record SearchSecretsRequest(String prefix, @OmitEmpty @Nullable SecretType type, @OmitEmpty String selector,
    @OmitEmpty @Nullable Instant expiresBefore, @OmitEmpty String after,
    @OmitEmpty @JsonField(min = 0, max = Limits.MAX_NAMES) long limit, @OmitEmpty boolean due) {

  /** Whether or not they are due for renewal. */
  public SearchSecretsRequest(String prefix, @Nullable SecretType type, String selector,
      @Nullable Instant expiresBefore, String after, long limit) {
    this(prefix, type, selector, expiresBefore, after, limit, false);
  }

  /** Requests the first page of all secrets under {@code prefix}. */
  public static SearchSecretsRequest below(String prefix) {
    return new SearchSecretsRequest(prefix, null, "", null, "", 0);
  }

  /** Requests the page after {@code page}. */
  public SearchSecretsRequest next(SearchSecretsResponse page) {
    return new SearchSecretsRequest(prefix, type, selector, expiresBefore, page.next(), limit, due);
  }
}
