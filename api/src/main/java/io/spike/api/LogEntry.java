package io.spike.api;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the event log, for people who look into it; docs/verify.md explains the fields.
 *
 * @param position cluster epoch and sequence
 * @param time of the log
 * @param stamp the leader's clock as it was
 * @param tenant number
 * @param tenantName empty for the system tenant; null where it is not known
 * @param kind as docs/verify.md names it
 * @param version that was written; 0 for none
 * @param generation of the stream; 0 where it has none
 * @param previous sequence of the stream's entry before this one; 0 for the first
 * @param ordinal place in its proposal, from 0
 * @param count entries of its proposal
 * @param size bytes of header and facts as stored
 * @param leaf its Merkle leaf, hex
 * @param facts what it says in the clear, in words
 * @param stream blinded name of what it is about, hex
 * @param actorId blinded name of who wished it, hex
 * @param request blinded request id, hex
 * @param parts what it has besides
 * @param descriptor who, what and why; null when it has none, or none any more, or one that does not open
 * @param accesses what it tells of single answers; empty for all kinds but one, and where they do not open
 * @param withheld why the descriptor or the accesses are missing: {@link #SEALED}, {@link #ERASED}, {@link #REMOVED} or {@link #DAMAGED};
 *     empty where nothing is, and from nodes of earlier versions
 */
@Json(first = {"position", "time", "tenant", "tenantName", "kind", "version", "facts", "descriptor"})
public record LogEntry(Position position, Instant time, Instant stamp, long tenant, @Nullable String tenantName,
    String kind, long version, long generation, long previous, int ordinal, int count, int size, String leaf,
    String facts, String stream, String actorId, String request, List<Part> parts, @Nullable Descriptor descriptor,
    @OmitEmpty List<Access> accesses,
    @OmitEmpty @JsonField(oneOf = {
        "sealed", "erased", "removed", "damaged"}) String withheld) {

  /** The tenant or the node is sealed; the entry can be read once it is unsealed. */
  public static final String SEALED = "sealed";
  /** The tenant was erased. */
  public static final String ERASED = "erased";
  /** The tenant's audit retention has expired. */
  public static final String REMOVED = "removed";
  /** The stored payload does not decrypt. */
  public static final String DAMAGED = "damaged";

  private static final int DESCRIPTOR_PART = 1;
  private static final int VALUE_PART = 2;

  /** Copies the lists. */
  public LogEntry {
    parts = List.copyOf(parts);
    accesses = List.copyOf(accesses);
  }

  /** An entry of which nothing is withheld. */
  public LogEntry(Position position, Instant time, Instant stamp, long tenant, @Nullable String tenantName,
      String kind, long version, long generation, long previous, int ordinal, int count, int size, String leaf,
      String facts, String stream, String actorId, String request, List<Part> parts, @Nullable Descriptor descriptor,
      List<Access> accesses) {
    this(position, time, stamp, tenant, tenantName, kind, version, generation, previous, ordinal, count, size, leaf,
        facts, stream, actorId, request, parts, descriptor, accesses, "");
  }

  /** The same entry with only these of its accesses. */
  public LogEntry withAccesses(List<Access> some) {
    return with(some, withheld);
  }

  /** The same entry with this reason for what is missing. */
  public LogEntry withWithheld(String reason) {
    return with(accesses, reason);
  }

  private LogEntry with(List<Access> some, String reason) {
    return new LogEntry(position, time, stamp, tenant, tenantName, kind, version, generation, previous, ordinal, count,
        size, leaf, facts, stream, actorId, request, parts, descriptor, some, reason);
  }

  /** The part whose content should be here as the descriptor or the accesses, and is not. */
  public Optional<Part> unopenedPart() {
    boolean lacksAccesses = kind.equals("AccessRecorded") && accesses.isEmpty();
    return parts.stream()
        .filter(each -> each.part == DESCRIPTOR_PART ? descriptor == null : each.part == VALUE_PART && lacksAccesses)
        .findFirst();
  }

  /**
   * A part.
   *
   * @param part its number
   * @param size bytes of the padded plaintext
   * @param commitment hex
   * @param kept whether it is still there
   */
  @Json
  public record Part(int part, long size, String commitment, boolean kept) {}

  /**
   * The opened part 1; texts are empty where the entry has none.
   *
   * @param actor SPIFFE ID
   * @param path inside the tenant, or a tenant's name
   * @param policy that decided
   * @param reason given by the caller
   * @param address of the caller
   * @param operation where the kind does not say it
   * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
   */
  @Json
  public record Descriptor(String actor, String path, String policy, String reason, String address, String operation,
      @OmitEmpty String presenter) {

    /** Without a presenter. */
    public Descriptor(String actor, String path, String policy, String reason, String address, String operation) {
      this(actor, path, policy, reason, address, operation, "");
    }
  }

  /**
   * One answer of a node.
   *
   * @param number among those that the node gave to callers of the tenant since its start, from 1
   * @param time when the request came, by the node's clock
   * @param actor SPIFFE ID
   * @param operation what was asked for
   * @param path what it was about
   * @param policy that allowed it
   * @param address of the caller
   * @param request its id
   * @param outcome stable code of what went wrong; empty when it was done
   * @param version of the secret whose values it held, 0 for none
   * @param count how many like answers this stands for; those that follow have no record of their own
   * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
   */
  @Json
  public record Access(long number, Instant time, String actor, String operation, String path, String policy,
      String address, String request, String outcome, @OmitEmpty long version,
      @OmitEmpty @JsonField(absent = "1") long count, @OmitEmpty String presenter) {

    /** Without a presenter. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome, long version, long count) {
      this(number, time, actor, operation, path, policy, address, request, outcome, version, count, "");
    }

    /** One answer, of no version. */
    public Access(long number, Instant time, String actor, String operation, String path, String policy, String address,
        String request, String outcome) {
      this(number, time, actor, operation, path, policy, address, request, outcome, 0, 1);
    }
  }
}
