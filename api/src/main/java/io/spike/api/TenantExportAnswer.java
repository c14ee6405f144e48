package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One chunk of a tenant export.
 *
 * @param part the chunk, encrypted for the destination cluster
 * @param next the cursor for the next chunk; empty for the last
 * @param secrets the number of secrets that begin in it
 * @param versions the number of versions in it
 * @param notCarried what the file does not contain; set in the last chunk
 * @param err null on success
 * @param gaps names the nodes whose repeated reads the history may lack; set in the first chunk
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantExportAnswer(byte @Nullable [] part, @OmitEmpty String next, long secrets, long versions,
    @OmitEmpty List<TenantImportAnswer.Loss> notCarried, @Nullable ErrorCode err, @OmitEmpty List<AuditGap> gaps) {

  /** A chunk without gaps. */
  public TenantExportAnswer(byte @Nullable [] part, String next, long secrets, long versions,
      List<TenantImportAnswer.Loss> notCarried, @Nullable ErrorCode err) {
    this(part, next, secrets, versions, notCarried, err, List.of());
  }
}
