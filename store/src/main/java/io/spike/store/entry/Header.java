package io.spike.store.entry;

import java.util.List;
import java.util.Optional;

/**
 * The unencrypted header of a log entry. A stream is the entries about one object, such as a secret; blinded names are
 * keyed hashes. Times are nanoseconds since 1970-01-01T00:00:00Z, 0 for none; all numbers are unsigned and big-endian
 * on disk.
 *
 * @param clusterEpoch starts at 1; incremented by a backup restore or a quorum-loss recovery
 * @param sequence position in the event log, from 1 without gaps
 * @param previousSequence sequence of the stream's previous entry, 0 for the first
 * @param tenant tenant number, 0 is the system tenant
 * @param kind the kind of event, which determines the subject
 * @param stream blinded name of the object that the entry is about
 * @param actor blinded SPIFFE ID of the requester
 * @param request blinded request ID
 * @param ordinal index of the command in its proposal, from 0
 * @param commandCount number of commands in the proposal
 * @param logTime monotonic log time, unique to each entry
 * @param leaderTime the leader's unadjusted clock
 * @param validUntil the proposal's expiry, 0 for control entries
 * @param tenantAuthorization sequence of the tenant's permissions that the mutation was authorized against
 * @param systemAuthorization the same for the system tenant
 * @param keyEpoch epoch of the tenant key that encrypted the payloads
 * @param rootEpoch root epoch known to the proposer
 * @param version version of the secret written, 0 for none
 * @param generation generation of the stream, 0 if it has none
 * @param deletionTime when a metadata record's entry is no longer needed, 0 for never
 * @param scopes numbers of the scopes that contain the path; at most 255
 * @param payloads in ascending order of their codes
 */
public record Header(long clusterEpoch, long sequence, long previousSequence, int tenant, EntryKind kind,
    BlindedName stream,
    BlindedName actor, BlindedName request, int ordinal, int commandCount, long logTime, long leaderTime,
    long validUntil,
    long tenantAuthorization, long systemAuthorization, int keyEpoch, int rootEpoch, long version, long generation,
    long deletionTime, List<Integer> scopes, List<PayloadInfo> payloads) {

  /** Whether compaction removes this entry once it is obsolete. */
  public boolean isTemporary() {
    return deletionTime != 0;
  }

  /** Whether the log remembers this entry's request ID. Check-and-set alone keeps a temporary entry from repeating. */
  public boolean isDeduplicated() {
    return !kind.isControl() && ordinal == 0 && !isTemporary();
  }

  /** The size and commitment of a payload; empty if the entry never had it. */
  public Optional<PayloadInfo> payload(PayloadType type) {
    return payloads.stream().filter(info -> info.type() == type).findFirst();
  }
}
