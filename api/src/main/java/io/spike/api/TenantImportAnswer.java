package io.spike.api;

import io.spike.api.audit.AuditHistory;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The result of importing one chunk of a tenant.
 *
 * @param tenant the tenant's name
 * @param logKey the key of the source log, which signed the chunk
 * @param position the position in that log as of which the tenant was exported
 * @param time the time of that position
 * @param file an ID shared by all chunks of one file
 * @param number the chunk number, from 0
 * @param last whether it is the last chunk
 * @param versions the number of versions imported
 * @param versionsThere the number of versions that already existed
 * @param policies the number of policies imported
 * @param policiesThere the number of policies that already existed
 * @param notCarried what still differs between the file and this cluster, or cannot be compared
 * @param history a page of the tenant's history in that log, as {@link AuditHistory} JSON, if the chunk has one; not
 *     copied
 * @param warnings what needs attention although it does not differ, such as a policy for an unknown trust domain
 * @param changes the changes to existing data that would make it match the file
 * @param unrevoked the items of {@code notCarried} that are policies in force here and may grant more than the source does
 * @param compared whether the node compared both sides; false if it or the file is from release 0.2.0 or earlier
 * @param err null on success
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantImportAnswer(String tenant, String logKey, Position position, Instant time, String file,
    long number, boolean last, long versions, long versionsThere, long policies, long policiesThere,
    List<Loss> notCarried, @OmitEmpty byte @Nullable [] history, @OmitEmpty List<String> warnings,
    @OmitEmpty List<Change> changes, @OmitEmpty List<String> unrevoked, @OmitEmpty boolean compared,
    @Nullable ErrorCode err) {

  /** Something that was not transferred, and why. */
  @Json
  public record Loss(String what, String why) {}

  /**
   * A change to something that came from the same source and is unchanged since.
   *
   * @param id approves this change when this file is imported
   * @param what the item
   * @param action what happens to it
   * @param destroys whether it permanently removes a value or key
   * @param applied whether this request made the change
   */
  @Json
  public record Change(String id, String what, String action, boolean destroys, boolean applied) {}
}
