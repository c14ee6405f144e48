package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One event log entry, for inspection; docs/reference/verify.md explains the fields. An AccessBatch is listed as one
 * AccessRecorded per tenant, all with the same position. A range of removed entries is listed as one EntriesRemoved with
 * the position of the last.
 *
 * @param position the cluster epoch and sequence number
 * @param time the log time
 * @param stamp the leader's unadjusted clock
 * @param tenant the tenant's number
 * @param tenantName empty for the system tenant; null if unknown
 * @param kind an entry kind from docs/reference/verify.md
 * @param version the version written; 0 for none
 * @param generation the stream's generation; 0 if it has none
 * @param previous the sequence number of the stream's previous entry; 0 for the first
 * @param ordinal its index in its proposal, from 0
 * @param count the number of entries in its proposal
 * @param size the stored size of header and facts in bytes
 * @param leaf its Merkle leaf, hex
 * @param facts its unencrypted content in readable form
 * @param stream the blinded name of its subject, hex
 * @param actorId the blinded name of the caller, hex
 * @param request the blinded request ID, hex
 * @param parts its payloads
 * @param descriptor who did what and why; null if absent, removed or not decryptable
 * @param accesses its access records, which only one kind of entry has; empty if they cannot be decrypted
 * @param withheld why the descriptor or the accesses are missing: {@link #SEALED}, {@link #ERASED}, {@link #REMOVED} or
 *     {@link #DAMAGED}; empty if nothing is missing, and from nodes of earlier versions
 * @param removedEntries the number of entries that an EntriesRemoved stands for; otherwise 0
 * @param recordKind what a metadata entry stores, such as {@code groups}, {@code secret IDs} or {@code token}, or
 *     {@code tenant move} for an import and its secret versions; otherwise empty
 */
@Json(first = {"position", "time", "tenant", "tenantName", "kind", "version", "facts", "descriptor"})
public record LogEntry(Position position, Instant time, Instant stamp, long tenant, @Nullable String tenantName,
    String kind, long version, long generation, long previous, int ordinal, int count, int size, String leaf,
    String facts, String stream, String actorId, String request, List<Part> parts, @Nullable Descriptor descriptor,
    @OmitEmpty List<Access> accesses,
    @OmitEmpty @JsonField(oneOf = {
        "sealed", "erased", "removed", "damaged"}) String withheld,
    @OmitEmpty long removedEntries, @OmitEmpty String recordKind) {

  /** The kind of the item that stands for a range of removed entries. */
  public static final String ENTRIES_REMOVED = "EntriesRemoved";

  /** The tenant or the node is sealed; the entry can be read once it is unsealed. */
  public static final String SEALED = "sealed";
  /** The tenant was erased. */
  public static final String ERASED = "erased";
  /** Audit retention or the size limit has removed the content. */
  public static final String REMOVED = "removed";
  /** The stored payload does not decrypt. */
  public static final String DAMAGED = "damaged";

  private static final int DESCRIPTOR_PART = 1;
  private static final int VALUE_PART = 2;

  public LogEntry {
    parts = List.copyOf(parts);
    accesses = List.copyOf(accesses);
  }

  /** Without a record kind. */
  public LogEntry(Position position, Instant time, Instant stamp, long tenant, @Nullable String tenantName, String kind,
      long version, long generation, long previous, int ordinal, int count, int size, String leaf, String facts,
      String stream, String actorId, String request, List<Part> parts, @Nullable Descriptor descriptor,
      List<Access> accesses, String withheld, long removedEntries) {
    this(position, time, stamp, tenant, tenantName, kind, version, generation, previous, ordinal, count, size, leaf,
        facts, stream, actorId, request, parts, descriptor, accesses, withheld, removedEntries, "");
  }

  /**
   * The item for a range of removed entries. It is an item, and not a field of the page, so that sinks and clients of
   * earlier versions also report the gap.
   *
   * @param time not before the log time of the last entry
   */
  public static LogEntry ofRemovedRange(long first, Position last, Instant time) {
    return new LogEntry(last, time, time, 0, "", ENTRIES_REMOVED, 0, 0, 0, 0, 1, 0, "",
        "entries " + first + " to " + last.sequence() + " were removed by retention or the size limit", "", "", "",
        List.of(), null, List.of(), REMOVED, last.sequence() - first + 1);
  }

  /** Returns a copy with only these access records. */
  public LogEntry withAccesses(List<Access> some) {
    return with(some, withheld);
  }

  /** Returns a copy with this reason for withheld content. */
  public LogEntry withWithheld(String reason) {
    return with(accesses, reason);
  }

  private LogEntry with(List<Access> some, String reason) {
    return new LogEntry(position, time, stamp, tenant, tenantName, kind, version, generation, previous, ordinal, count,
        size, leaf, facts, stream, actorId, request, parts, descriptor, some, reason, removedEntries, recordKind);
  }

  /** The payload that should appear as the descriptor or the accesses but is missing. */
  public Optional<Part> unopenedPart() {
    boolean lacksAccesses = kind.equals("AccessRecorded") && accesses.isEmpty();
    return parts.stream()
        .filter(each -> each.part == DESCRIPTOR_PART ? descriptor == null : each.part == VALUE_PART && lacksAccesses)
        .findFirst();
  }

  /**
   * A payload.
   *
   * @param part its number
   * @param size the size of the padded plaintext in bytes
   * @param commitment hex
   * @param kept whether it is still stored
   */
  @Json
  public record Part(int part, long size, String commitment, boolean kept) {}

  /**
   * The decrypted payload 1; absent fields are empty.
   *
   * @param actor the caller's SPIFFE ID
   * @param path a path within the tenant, or a tenant's name
   * @param policy the policy that decided
   * @param reason the reason given by the caller
   * @param address the caller's address
   * @param operation set if the kind does not imply it
   * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
   * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
   */
  @Json
  public record Descriptor(String actor, String path, String policy, String reason, String address, String operation,
      @OmitEmpty String presenter, @OmitEmpty String login) {

    /** Without a login. */
    public Descriptor(String actor, String path, String policy, String reason, String address, String operation,
        String presenter) {
      this(actor, path, policy, reason, address, operation, presenter, "");
    }

    /** Without a presenter. */
    public Descriptor(String actor, String path, String policy, String reason, String address, String operation) {
      this(actor, path, policy, reason, address, operation, "");
    }
  }

  /**
   * An access record.
   *
   * @param number its number among the node's records for the tenant since the node started, from 1; in an
   *     AccessBatch, plus 10^10 times the tenant's number, so that it is unique at its position
   * @param time when the request arrived, by the node's clock
   * @param actor the caller's SPIFFE ID
   * @param operation the requested operation
   * @param path the request's subject
   * @param policy the policy that allowed it
   * @param address the caller's address
   * @param request the request ID
   * @param outcome the stable error code; empty on success
   * @param version the secret version whose values were returned; 0 for none
   * @param count the number of identical responses that it stands for; the later ones have no record of their own
   * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
   * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
   * @param keptUntil until when the caller keeps an offline copy of the version; null for no copy
   * @param last when the last of the counted requests arrived; null if there is only one
   */
  @Json
  public record Access(long number, Instant time, String actor, String operation, String path, String policy,
      String address, String request, String outcome, @OmitEmpty long version,
      @OmitEmpty @JsonField(absent = "1") long count, @OmitEmpty String presenter, @OmitEmpty String login,
      @OmitEmpty @Nullable Instant keptUntil, @OmitEmpty @Nullable Instant last) {

    /** Without an offline copy. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome, long version, long count, String presenter, String login) {
      this(number, time, actor, operation, path, policy, address, request, outcome, version, count, presenter, login,
          null, null);
    }

    /** Without a login. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome, long version, long count, String presenter) {
      this(number, time, actor, operation, path, policy, address, request, outcome, version, count, presenter, "");
    }

    /** Without a presenter. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome, long version, long count) {
      this(number, time, actor, operation, path, policy, address, request, outcome, version, count, "");
    }

    /** A record of a single response, without a version. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome) {
      this(number, time, actor, operation, path, policy, address, request, outcome, 0, 1);
    }
  }
}
