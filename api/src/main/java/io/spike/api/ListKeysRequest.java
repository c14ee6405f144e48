package io.spike.api;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * {@code POST /v1/secrets/keys}, which returns a {@link ListKeysResponse}. A secret must match all filters.
 *
 * @param prefix the path prefix; empty for all
 * @param words up to 16 words, separated by white space; each must occur in the path or in a key name, ignoring case
 * @param selector a Kubernetes label selector; empty for any labels
 * @param expiresBefore only secrets that expire earlier; null for any
 * @param withDeleted whether to include secrets without a live version, which match only by their path
 * @param after {@link ListKeysResponse#next} of the previous page; empty for the first
 * @param limit the page size, 1 to {@link Limits#MAX_NAMES}; 0 for the maximum
 */
@Json(required = {})
public record ListKeysRequest(String prefix, @OmitEmpty String words, @OmitEmpty String selector,
    @OmitEmpty @Nullable Instant expiresBefore, @OmitEmpty boolean withDeleted, @OmitEmpty String after,
    @OmitEmpty @JsonField(min = 0, max = Limits.MAX_NAMES) long limit) {

  /** Requests the first page of the live secrets under {@code prefix} that match {@code words}. */
  public static ListKeysRequest below(String prefix, String words) {
    return new ListKeysRequest(prefix, words, "", null, false, "", 0);
  }

  /** Requests the page after {@code page}. */
  public ListKeysRequest next(ListKeysResponse page) {
    return new ListKeysRequest(prefix, words, selector, expiresBefore, withDeleted, page.next(), limit);
  }

  /** Omits the words, because a user may have searched for a password. */
  @Override
  public String toString() {
    return "ListKeysRequest[" + prefix + "]";
  }
}
