package io.spike.api;

/**
 * Selects the changes to undo.
 *
 * @param prefix a folder that ends with a slash; empty for all secrets that the caller may see
 * @param deletions whether to plan the undoing of each secret's latest deletion, instead of a rollback
 * @param to only changes after this position or time are undone; required for a rollback
 * @param until a rollback undoes the changes up to this position or time; if empty, the first change to each secret
 * @param actor a rollback undoes only the changes of this SPIFFE ID; empty for all
 * @param overwrite whether a rollback includes secrets that were changed again afterwards
 * @param after {@code next} of the previous page; empty for the first
 */
@Json
public record UndoPlanRequest(String prefix, @OmitEmpty boolean deletions, @OmitEmpty String to,
    @OmitEmpty String until, @OmitEmpty String actor, @OmitEmpty boolean overwrite, @OmitEmpty String after) {

  /** The same selection for another folder or page. */
  public UndoPlanRequest withPage(String folder, String cursor) {
    return new UndoPlanRequest(folder, deletions, to, until, actor, overwrite, cursor);
  }
}
