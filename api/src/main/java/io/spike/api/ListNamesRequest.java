package io.spike.api;

/**
 * Requests a page of the paths that the caller may see, in byte order: {@code POST /v1/secrets/names}, which returns a
 * {@link ListNamesAnswer}.
 *
 * @param prefix the path prefix; empty for all
 * @param deep whether to list recursively, instead of one level with its folders
 * @param contains text that paths must contain, ignoring case; empty for any
 * @param withDeleted whether to include secrets without a live version
 * @param after {@link ListNamesAnswer#next} of the previous page; empty for the first
 * @param limit the page size, 1 to {@link Limits#MAX_NAMES}; 0 for the maximum
 * @param withSummary whether to add the version and times of each live secret whose metadata the caller may read
 */
@Json(required = {})
public record ListNamesRequest(String prefix, boolean deep, @OmitEmpty String contains, @OmitEmpty boolean withDeleted,
    @OmitEmpty String after, @OmitEmpty @JsonField(min = 0, max = Limits.MAX_NAMES) long limit,
    @OmitEmpty boolean withSummary) {

  /** Requests only names. */
  public ListNamesRequest(String prefix, boolean deep, String contains, boolean withDeleted, String after, long limit) {
    this(prefix, deep, contains, withDeleted, after, limit, false);
  }

  /** Requests the first page under {@code prefix}. */
  public static ListNamesRequest below(String prefix, boolean deep) {
    return new ListNamesRequest(prefix, deep, "", false, "", 0);
  }

  /** Requests the page after {@code page}. */
  public ListNamesRequest next(ListNamesAnswer page) {
    return new ListNamesRequest(prefix, deep, contains, withDeleted, page.next(), limit, withSummary);
  }
}
