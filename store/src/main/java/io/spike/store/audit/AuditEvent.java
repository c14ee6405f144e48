package io.spike.store.audit;

import static io.spike.store.proposal.ProtoFields.require;
import static io.spike.store.proposal.ProtoFields.requireLength;
import static io.spike.store.proposal.ProtoFields.wrap;
import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Fields;
import io.spike.store.entry.Header;
import io.spike.store.entry.MutableState;
import io.spike.store.node.NodeErasure;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.EncryptionContext;
import io.spike.store.proposal.LogView;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Audit events: denied requests, access records (of served requests) and their retention. Each event is also the
 * command that proposes it.
 */
public sealed interface AuditEvent extends Event, Command {

  /**
   * {@code count} calls of one actor were denied.
   *
   * @param node the node that denied them; empty if not recorded, as at feature level 1
   * @param first time of the first denial by that node's clock, nanoseconds since 1970
   * @param last time of the last denial
   */
  record AccessDenied(String node, int count, long first, long last) implements AuditEvent {

    @Override
    public EntryKind kind() {
      return node.isEmpty() ? EntryKind.ACCESS_DENIED : EntryKind.ACCESS_DENIED_BY_NODE;
    }

    @Override
    public Command resolve(String path, EncryptionContext context) {
      return kind().minFeatureLevel() > context.featureLevel() ? new AccessDenied("", count, first, last) : this;
    }

    @Override
    public byte[] encodeData() {
      byte[] name = node.getBytes(US_ASCII);
      ByteBuffer out = ByteBuffer.allocate(20 + (name.length == 0 ? 0 : 2 + name.length));
      out.putInt(count).putLong(first).putLong(last);
      return (name.length == 0 ? out : Fields.putNodeName(out, name)).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getDenyAccessBuilder().setNode(node).setCount(count).setFirst(first).setLast(last);
    }
  }

  /**
   * A node's access records for callers of the entry's tenant. The records are in the entry's value.
   *
   * @param node the node's name
   * @param start identifies the node's process start; later starts are larger
   * @param first number of the first record, counted from 1 per start and tenant; a gap between two entries means
   *     missing records
   * @param last number of the last record
   * @param root Merkle root of the records' commitments (RFC 9162, section 2.1); 32 bytes, not copied
   */
  record AccessRecorded(String node, long start, long first, long last, byte[] root) implements AuditEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.ACCESS_RECORDED;
    }

    @Override
    public byte[] encodeData() {
      byte[] name = node.getBytes(US_ASCII);
      ByteBuffer out = ByteBuffer.allocate(8 * 3 + 32 + 2 + name.length).putLong(start).putLong(first);
      return Fields.putNodeName(out.putLong(last).put(root), name).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRecordAccessBuilder().setNode(node).setStart(start).setFirst(first).setLast(last).setRoot(wrap(root));
    }
  }

  /**
   * Sets the tenant's audit retention, in days of log time.
   *
   * @param accessDays days for access records, 0 for unlimited
   * @param denialDays days for denials, 0 for unlimited
   * @param keepsSummary whether the summary of who has read what outlives the access records
   */
  record RetentionChanged(int accessDays, int denialDays, boolean keepsSummary) implements AuditEvent {

    /** A century. */
    public static final int MAX_DAYS = 36_500;

    public RetentionChanged(int accessDays, int denialDays) {
      this(accessDays, denialDays, false);
    }

    @Override
    public EntryKind kind() {
      return keepsSummary ? EntryKind.RETENTION_CHANGED_KEEPING_SUMMARY : EntryKind.RETENTION_CHANGED;
    }

    @Override
    public Optional<BlindedName> fixedStream() {
      return Optional.of(RetentionState.STREAM);
    }

    @Override
    public RequestFingerprint fingerprint() {
      return RequestFingerprint.of(kind(), List.of((long) accessDays, (long) denialDays));
    }

    @Override
    public byte[] encodeData() {
      return ByteBuffer.allocate(4 + 4).putInt(accessDays).putInt(denialDays).array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getChangeRetentionBuilder().setAnswers(accessDays).setDenials(denialDays);
    }
  }

  /**
   * Expired records were removed from entries of this tenant. The entries and their commitments remain.
   *
   * @param records the kind of all these records
   * @param entries sequences, ascending, at least one
   */
  record RecordsRemoved(RetentionState.AuditKind records, List<Long> entries) implements AuditEvent {

    @Override
    public EntryKind kind() {
      return EntryKind.RECORDS_REMOVED;
    }

    @Override
    public Optional<BlindedName> fixedStream() {
      return Optional.of(RetentionState.STREAM);
    }

    @Override
    public byte[] encodeData() {
      return Fields.putNumbers(ByteBuffer.allocate(1 + Fields.size(entries)).put((byte) records.code()), entries)
          .array();
    }

    @Override
    public void writeTo(io.spike.store.proto.Command.Builder out) {
      out.getRemoveRecordsBuilder().setWhich(records.code()).addAllEntries(entries);
    }
  }

  @Override
  default Decision decide(LogView log) {
    return AccessDecider.decide(this, log);
  }

  @Override
  default long lastSequence(byte[] head) {
    if (RetentionState.isRetentionState(head)) {
      return RetentionState.decode(head).lastSequence();
    }
    AccessRecordProgress records = AccessRecordProgress.decodeOrEmpty(head);
    return records.equals(AccessRecordProgress.EMPTY) ? DenialStateCodec.decode(head) : records.lastSequence();
  }

  @Override
  default void evolve(Header header, MutableState state) {
    state.putHead(switch (this) {
      case AccessDenied _ -> DenialStateCodec.encode(header.sequence());
      case AccessRecorded e -> AccessRecordProgress.evolve(header, e).encode();
      case RetentionChanged e -> RetentionState.decodeOrEmpty(state.head()).apply(header.sequence(), e).encode();
      case RecordsRemoved e -> RetentionState.decodeOrEmpty(state.head()).apply(header.sequence(), e).encode();
    });
    // In a compacted log the event only marks the records as expired, and compaction deletes them.
    if (this instanceof RecordsRemoved removed && !StorageSettings.of(state::head).enabled()) {
      removed.entries().forEach(entry -> {
        if (removed.records() == RetentionState.AuditKind.ANSWERS) {
          state.removeValue(entry);
        } else {
          state.removeDescriptor(entry);
        }
      });
      state.recordRemoval();
    }
  }

  static AuditEvent read(EntryKind kind, ByteBuffer in) {
    return switch (kind) {
      case ACCESS_DENIED -> new AccessDenied("", in.getInt(), in.getLong(), in.getLong());
      case ACCESS_DENIED_BY_NODE -> {
        int count = in.getInt();
        long first = in.getLong();
        long last = in.getLong();
        yield new AccessDenied(Fields.readNodeName(in), count, first, last);
      }
      case ACCESS_RECORDED -> {
        long start = in.getLong();
        long first = in.getLong();
        long last = in.getLong();
        byte[] root = Fields.readBytes(in, 32);
        yield new AccessRecorded(Fields.readNodeName(in), start, first, last, root);
      }
      case RETENTION_CHANGED -> new RetentionChanged(in.getInt(), in.getInt());
      case RETENTION_CHANGED_KEEPING_SUMMARY -> new RetentionChanged(in.getInt(), in.getInt(), true);
      case RECORDS_REMOVED -> new RecordsRemoved(RetentionState.AuditKind.of(in.get()), Fields.readNumbers(in));
      default -> throw new IllegalArgumentException("kind " + kind + " is not an audit event");
    };
  }

  static AuditEvent read(io.spike.store.proto.Command in) {
    return switch (in.getBodyCase()) {
      case DENY_ACCESS -> {
        var body = in.getDenyAccess();
        require(body.getNode().isEmpty() || NodeErasure.isValidNodeName(body.getNode()));
        yield new AccessDenied(body.getNode(), body.getCount(), body.getFirst(), body.getLast());
      }
      case RECORD_ACCESS -> {
        var body = in.getRecordAccess();
        require(NodeErasure.isValidNodeName(body.getNode()) && body.getStart() > 0);
        require(body.getFirst() > 0 && body.getLast() >= body.getFirst());
        yield new AccessRecorded(body.getNode(), body.getStart(), body.getFirst(), body.getLast(),
            requireLength(body.getRoot(), 32));
      }
      case CHANGE_RETENTION ->
        new RetentionChanged(in.getChangeRetention().getAnswers(), in.getChangeRetention().getDenials(),
            in.getKind() == EntryKind.RETENTION_CHANGED_KEEPING_SUMMARY.code());
      case REMOVE_RECORDS -> new RecordsRemoved(RetentionState.AuditKind.of(in.getRemoveRecords().getWhich()),
          List.copyOf(in.getRemoveRecords().getEntriesList()));
      default -> throw new IllegalArgumentException("command " + in.getBodyCase() + " is not an audit command");
    };
  }
}
