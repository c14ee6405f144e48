package io.spike.api;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What became of one part of a tenant that moves here.
 *
 * @param tenant its name
 * @param logKey the key of the log that signed the part
 * @param position in that log that the tenant is shown as of
 * @param time of it
 * @param file the same for all parts of one file
 * @param number of the part, from 0
 * @param last whether no other follows
 * @param versions that are new here
 * @param versionsThere that were here before
 * @param policies that are new here
 * @param policiesThere that were here before
 * @param notCarried what is not here afterwards as it is there
 * @param history a page of the tenant's history in that log, as {@link AuditHistory} in JSON, if the part has one; not copied
 * @param err null unless it failed
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json
public record TenantImportAnswer(String tenant, String logKey, Position position, Instant time, String file,
    long number, boolean last, long versions, long versionsThere, long policies, long policiesThere,
    List<Loss> notCarried, @OmitEmpty byte @Nullable [] history, @Nullable ErrorCode err) {

  /** Something, and why it is not here. */
  @Json
  public record Loss(String what, String why) {}
}
