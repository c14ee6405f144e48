package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of secret names.
 *
 * @param names in byte order; may be empty even if more pages follow
 * @param next the cursor for the next page; empty for the last
 * @param err null on success
 */
@Json
public record ListNamesAnswer(List<Name> names, String next, @Nullable ErrorCode err) {

  public ListNamesAnswer {
    names = List.copyOf(names);
  }

  /** An error response. */
  public static ListNamesAnswer failed(ErrorCode err) {
    return new ListNamesAnswer(List.of(), "", err);
  }

  /**
   * A secret or a folder.
   *
   * @param path the full path; a folder's ends with a slash
   * @param folder whether it is a folder
   * @param deleted whether it has no live version
   */
  @Json
  public record Name(String path, @OmitEmpty boolean folder, @OmitEmpty boolean deleted) {}
}
