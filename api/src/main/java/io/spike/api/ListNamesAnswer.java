package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A page of names of secrets.
 *
 * @param names in byte order; may be empty although more pages follow
 * @param next what to ask for the page that follows; empty for the last one
 * @param err null on success
 */
@Json
public record ListNamesAnswer(List<Name> names, String next, @Nullable ErrorCode err) {

  /** Copies the list. */
  public ListNamesAnswer {
    names = List.copyOf(names);
  }

  /** The body of an error. */
  public static ListNamesAnswer failed(ErrorCode err) {
    return new ListNamesAnswer(List.of(), "", err);
  }

  /**
   * A secret, or a folder of secrets.
   *
   * @param path whole; that of a folder ends with a slash
   * @param folder whether it stands for what lies below it
   * @param deleted whether no version of it is live
   */
  @Json
  public record Name(String path, @OmitEmpty boolean folder, @OmitEmpty boolean deleted) {}
}
