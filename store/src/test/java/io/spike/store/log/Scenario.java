package io.spike.store.log;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.codec.ProposalReader;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.Subject;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.node.NodeErasure;
import io.spike.store.node.NodeEvent;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Refusal;
import io.spike.store.rocks.Family;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.scope.ScopeHead;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantDecider;
import io.spike.store.tenant.TenantEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A given-when-then fixture that runs the real deciders on in-memory maps, without keys, a clock or threads. */
final class Scenario {

  static final BlindedName ALICE = new BlindedName(1, 1);
  static final BlindedName PATH = new BlindedName(2, 2);
  private static final long FIVE_MINUTES = 5L * 60 * 1_000_000_000;

  private final Map<Family, TreeMap<byte[], byte[]>> rows = new EnumMap<>(Family.class);
  private final DeduplicationWindow window = new DeduplicationWindow((family, prefix, from, row) -> {
    for (Map.Entry<byte[], byte[]> e : rows(family).tailMap(from, true).entrySet()) {
      if (!Arrays.equals(e.getKey(), 0, Math.min(prefix.length, e.getKey().length), prefix, 0, prefix.length)
          || !row.visit(e.getKey(), e.getValue())) {
        return;
      }
    }
  });
  private int newest = FeatureLevel.NEWEST;
  private LogState state = LogState.EMPTY;
  private long clock = 1_800_000_000_000_000_000L;
  private long requests;
  private Outcome last = new Outcome.Refused(new Refusal.Malformed(), 0, 0);
  private List<AppliedEntry> applied = List.of();

  /** An empty log. */
  static Scenario empty() {
    return new Scenario();
  }

  /** An initialized log with distributed shards (two entries), followed by {@code history}. */
  static Scenario given(Command... history) {
    return empty().and(initialize(), new ClusterEvent.ShardsDistributed(1)).and(history);
  }

  /** Simulates a version that supports feature levels only up to this one. */
  Scenario withMaxFeatureLevel(int level) {
    newest = level;
    return this;
  }

  /** Applies further commands, which must be accepted. */
  Scenario and(Command... history) {
    for (Command command : history) {
      when(command);
      assertThat(last).as("given %s", command).isInstanceOf(Outcome.Accepted.class);
    }
    return this;
  }

  /** Advances the clock. */
  Scenario later(long nanos) {
    clock += nanos;
    return this;
  }

  /** Proposes one command in the system tenant, under a new request ID. */
  Scenario when(Command command) {
    return propose(proposal(List.of(command)));
  }

  /** Proposes the commands as one atomic proposal. */
  Scenario whenAll(Command... commands) {
    return propose(proposal(List.of(commands)));
  }

  Scenario propose(Proposal proposal) {
    return propose(proposal.encode());
  }

  Scenario propose(byte[] proposal) {
    window.beginBatch();
    Transaction batch = new Transaction((family, key) -> rows(family).get(key),
        (family, _, _, row) -> rows(family).forEach(row::visit));
    Applier applier = new Applier(newest, state, clock, window, batch);
    clock += 1000;
    last = applier.apply(ProposalReader.decode(ByteString.copyFrom(proposal)));
    applied = applier.appliedEntries();
    state = applier.state();
    batch.changes().forEach(change -> {
      byte[] value = change.value();
      if (value == null) {
        rows(change.family()).remove(change.key());
      } else {
        rows(change.family()).put(change.key(), value);
      }
    });
    return this;
  }

  /** Asserts that the last proposal was accepted with these events. */
  Scenario then(Event... events) {
    assertThat(last).isInstanceOf(Outcome.Accepted.class);
    assertThat(applied).extracting(a -> a.entry().event()).usingRecursiveFieldByFieldElementComparator()
        .containsExactly(events);
    return this;
  }

  /** Asserts that the last proposal was rejected and applied nothing. */
  Scenario thenRefused(Refusal refusal) {
    assertThat(last).isInstanceOfSatisfying(Outcome.Refused.class,
        refused -> assertThat(refused.refusal()).isEqualTo(refusal));
    assertThat(applied).isEmpty();
    return this;
  }

  LogState state() {
    return state;
  }

  long now() {
    return clock;
  }

  Outcome outcome() {
    return last;
  }

  /** Builds the proposal that {@link #when} would send, so that a test can modify it. */
  Proposal proposal(List<Command> commands) {
    boolean control = commands.getFirst().kind().isControl();
    Tenant system = state.tenants().get(0);
    List<EncryptedCommand> encrypted = new ArrayList<>();
    for (Command command : commands) {
      encrypted.add(encrypted(command, encrypted.isEmpty()));
    }
    return new Proposal(0, ALICE, new BlindedName(9, ++requests), control ? 0 : clock + FIVE_MINUTES,
        control || system == null ? 0 : system.authorizationSequence(), control ? 0 : state.authorizationSequence(0), 1,
        encrypted);
  }

  private EncryptedCommand encrypted(Command command, boolean first) {
    EntryKind kind = command.kind();
    List<EncryptedPayload> parts = new ArrayList<>();
    boolean keyless = kind == EntryKind.NODE_ERASED || kind == EntryKind.STATE_ROOT_RECORDED;
    if (!keyless) {
      parts.add(opaque(PayloadType.DESCRIPTOR));
    }
    if (kind == EntryKind.SECRET_WRITTEN || kind == EntryKind.SECRET_IMPORTED || kind == EntryKind.POLICY_WRITTEN
        || kind == EntryKind.ACCESS_RECORDED || kind.subject() == Subject.NOTE || kind == EntryKind.ISSUER_WRITTEN) {
      parts.add(opaque(PayloadType.VALUE));
    }
    if (kind == EntryKind.INITIALIZED || kind == EntryKind.TENANT_KEY_ROTATED) {
      parts.add(clear(PayloadType.KEYS, new byte[2]));
    }
    if (command instanceof TenantEvent.TenantCreated c) {
      parts.add(
          clear(PayloadType.KEYS, WrappedKey.encode(TenantDecider.FIRST_KEYS.stream().map(type -> new WrappedKey(type,
              c.number(), type == WrappedKey.Type.NAME ? 0 : 1, 1, new byte[60])).toList())));
    }
    if (command instanceof TenantEvent.CipherKeyImported c) {
      parts.add(clear(PayloadType.KEYS, WrappedKey.encode(
          List.of(new WrappedKey(WrappedKey.Type.IMPORTED_CIPHER, c.tenant(), 0, 1, new byte[60])))));
    }
    if (command instanceof TenantCommand.RotateCipherKey c) {
      Tenant tenant = state.tenants().get(c.tenant());
      parts.add(clear(PayloadType.KEYS, WrappedKey.encode(List.of(new WrappedKey(WrappedKey.Type.CIPHER, c.tenant(),
          tenant == null ? 1 : tenant.cipherEpoch() + 1, 1, new byte[60])))));
    }
    if (!kind.isControl() && first) {
      parts.add(clear(PayloadType.REQUEST, new byte[32]));
    }
    return new EncryptedCommand(command, stream(command), keyless ? 0 : 1, List.of(), parts);
  }

  private static BlindedName stream(Command command) {
    return switch (command) {
      case LogCommand.RecordStateRoot _ -> StateRootHead.STREAM;
      case ClusterEvent _,LogCommand _ -> BlindedName.NONE;
      case NodeEvent.NodeErased c -> NodeErasure.stream(c.node());
      case AuditEvent.AccessRecorded c -> NodeErasure.stream(c.node());
      case AuditEvent.RetentionChanged _,AuditEvent.RecordsRemoved _ -> RetentionState.STREAM;
      case TenantEvent.TenantCreated c -> new BlindedName(3, c.number());
      case TenantCommand.RotateTenantKey c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case TenantCommand.Reencrypt c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case TenantEvent.TenantKeyRetired c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case TenantEvent.CipherKeyImported c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case TenantCommand.MoveKeys c -> new BlindedName(3, c.event().tenant());
      case TenantEvent.TenantErased c -> new BlindedName(3, c.tenant());
      case TenantEvent.ErasureStep c -> new BlindedName(3, c.tenant());
      case TenantEvent.TenantChanged c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case TenantCommand.RotateCipherKey c -> c.tenant() == 0 ? BlindedName.NONE : new BlindedName(3, c.tenant());
      case SecretCommand _,PolicyCommand _,AuditEvent _,MetadataCommand _,IssuerCommand _ -> PATH;
      case ScopeEvent c -> ScopeHead.stream(c.scope());
      case StorageConfigured c -> c.fixedStream().orElseThrow();
      default -> throw new IllegalArgumentException("no subject has " + command);
    };
  }

  /** A part that no key can decrypt, because deciders must not need its content. */
  private static EncryptedPayload opaque(PayloadType part) {
    int size = 64;
    byte[] stored = ByteBuffer.allocate(1 + 4 + 12 + size + 16).put((byte) Payload.AES_256_GCM).putInt(1).array();
    return new EncryptedPayload(new PayloadInfo(part, size, new byte[32]), stored);
  }

  private static EncryptedPayload clear(PayloadType part, byte[] content) {
    Payload payload = Payload.unencrypted(part, content);
    return new EncryptedPayload(new PayloadInfo(part, payload.size(), payload.commitment()), payload.stored());
  }

  static ClusterEvent.Initialized initialize() {
    return new ClusterEvent.Initialized(new byte[16], 3, 2, new byte[32],
        List.of(new byte[32], new byte[32], new byte[32]),
        new byte[32], new byte[32], FeatureLevel.FIRST);
  }

  private TreeMap<byte[], byte[]> rows(Family family) {
    return rows.computeIfAbsent(family, _ -> new TreeMap<>(Arrays::compareUnsigned));
  }
}
