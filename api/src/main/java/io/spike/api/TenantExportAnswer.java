package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A part of a tenant that moves to another cluster.
 *
 * @param part encrypted for that one
 * @param next where the next part begins; empty for the last
 * @param secrets how many begin in it
 * @param versions how many are in it
 * @param notCarried what the file does not contain; in the last part
 * @param err null unless it failed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantExportAnswer(byte @Nullable [] part, @OmitEmpty String next, long secrets, long versions,
    @OmitEmpty List<TenantImportAnswer.Loss> notCarried, @Nullable ErrorCode err) {

  /** A part that lists nothing. */
  public TenantExportAnswer(byte @Nullable [] part, String next, long secrets, long versions, @Nullable ErrorCode err) {
    this(part, next, secrets, versions, List.of(), err);
  }
}
