package io.spike.api;

/**
 * {@code POST /v1/secrets/names}, answered by {@link ListNamesAnswer}: a page of paths that the caller may see, in byte order.
 *
 * @param prefix what paths begin with; empty for all
 * @param deep all below, instead of one level with its folders
 * @param contains text that paths have somewhere, in any case; empty for any
 * @param withDeleted those without a live version as well
 * @param after the {@link ListNamesAnswer#next} of the page before; empty for the first
 * @param limit how many at most, 1 to {@link Limits#MAX_NAMES}; 0 means that
 */
@Json(required = {})
public record ListNamesRequest(String prefix, boolean deep, @OmitEmpty String contains, @OmitEmpty boolean withDeleted,
    @OmitEmpty String after, @OmitEmpty @JsonField(min = 0, max = Limits.MAX_NAMES) long limit) {

  /** The first page of what lies below {@code prefix}. */
  public static ListNamesRequest below(String prefix, boolean deep) {
    return new ListNamesRequest(prefix, deep, "", false, "", 0);
  }

  /** The page that follows {@code page}. */
  public ListNamesRequest next(ListNamesAnswer page) {
    return new ListNamesRequest(prefix, deep, contains, withDeleted, page.next(), limit);
  }
}
