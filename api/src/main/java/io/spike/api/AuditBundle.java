package io.spike.api;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A proof of one log entry, verifiable with only the log's public key. The format is specified in docs/reference/verify.md,
 * section "Proof bundles". Immutable; arrays are not copied.
 *
 * @param format {@link #FORMAT}
 * @param logKey the name and hash of the key that signed the checkpoint
 * @param checkpoint a C2SP tlog-checkpoint that covers the entry
 * @param sequence the entry's sequence number, from 1
 * @param entry the stored header and facts
 * @param inclusion hashes from the leaf up, 32 bytes each
 * @param parts the disclosed payloads; never the secret value
 * @param record the entry and payloads in readable form
 */
@SuppressWarnings("ArrayRecordComponent") // never compared
@Json(strict = "a bundle")
public record AuditBundle(String format, String logKey, String checkpoint, long sequence, byte[] entry,
    List<byte[]> inclusion, List<OpenedPart> parts, AuditRecord record) {

  /** The only format so far. */
  public static final String FORMAT = "spike-audit-bundle/1";

  public AuditBundle {
    inclusion = List.copyOf(inclusion);
    parts = List.copyOf(parts);
  }

  /** Returns a copy with the same tree head but different signatures. */
  public AuditBundle withCheckpoint(String signed) {
    return new AuditBundle(format, logKey, signed, sequence, entry, inclusion, parts, record);
  }

  /**
   * A disclosed payload, which opens a commitment in the header.
   *
   * @param part the payload number; 1 is the descriptor
   * @param salt 32 bytes
   * @param content the committed content
   */
  @Json(strict = "a bundle")
  public record OpenedPart(@JsonField(kind = "PART_NUMBER") int part, byte[] salt, byte[] content) {}

  /**
   * An entry in readable form. The last six fields are null if the descriptor is not disclosed, and empty if it omits
   * them.
   *
   * @param time log time, RFC 3339 in UTC with up to nine fractional digits
   * @param tenant the tenant's number; 0 for the system tenant
   * @param kind such as {@code SecretWritten}
   * @param version the secret version written; 0 for none
   * @param actor the caller's SPIFFE ID
   * @param path a path within the tenant, or a tenant's name
   * @param policy the policy or built-in role that decided
   * @param reason the reason given by the caller
   * @param address the client's address as the node saw it
   * @param operation set if the kind does not imply it
   */
  @Json(strict = "a bundle")
  public record AuditRecord(String time, @JsonField(absent = "-1") long tenant, String kind,
      @JsonField(absent = "-1") long version, @Nullable String actor, @Nullable String path, @Nullable String policy,
      @Nullable String reason, @Nullable String address, @Nullable String operation) {}
}
