package io.spike.store.log;

import static io.spike.store.proposal.ProtoFields.wrap;

import com.google.protobuf.ByteString;
import io.spike.store.EventStore;
import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.audit.StorageSettings;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.checkpoint.StateRootHead;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.DecryptionException;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.RootKey;
import io.spike.store.crypto.RootKeys;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Header;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadLayout;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.node.NodeErasure;
import io.spike.store.node.NodeEvent;
import io.spike.store.policy.PatternForm;
import io.spike.store.policy.Permission;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyText;
import io.spike.store.projection.KeyRing;
import io.spike.store.projection.SkippedEntries;
import io.spike.store.projection.TenantHeldKeys;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal.EncryptedPayload;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.Descriptor;
import io.spike.store.proto.SectionList;
import io.spike.store.proto.StoredSection;
import io.spike.store.proto.Value;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.scope.ScopeHead;
import io.spike.store.secret.Secret;
import io.spike.store.secret.Secret.Version;
import io.spike.store.secret.SecretCommand;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.RecordBatch;
import io.spike.store.segment.Section;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantKeyDecider;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/**
 * Generates well-formed but malicious or faulty proposals, as a node with all keys could send. They affect only the
 * target tenant's keys and policies, and the names in {@link #NAMES}.
 */
final class HostileProposals implements AutoCloseable {

  /** The names of the affected secrets, policies and tenants. */
  private static final List<String> NAMES = List.of("target-0", "target-1", "target-2");
  private static final long FIVE_MINUTES = 5L * 60 * 1_000_000_000;

  private final EventStore store;
  private final Random random;
  private final int target;
  private final String falseName;
  private final RootKey root;
  private final KeyRing keys;
  private long requests;

  /**
   * The store's tenants must still have their first keys.
   *
   * @param target the tenant whose keys may be changed
   * @param falseName a name that descriptors sometimes claim falsely
   */
  HostileProposals(EventStore store, byte[] rootKey, int target, String falseName, Random random) {
    this.store = store;
    this.random = random;
    this.target = target;
    this.falseName = falseName;
    byte[] clusterId = cluster().clusterId();
    this.root = new RootKey(SecretBytes.copyOf(rootKey), clusterId, 1);
    this.keys = new KeyRing(store.log(), RootKeys.of(new RootKey(SecretBytes.copyOf(rootKey), clusterId, 1)),
        new TenantHeldKeys(), new SkippedEntries());
    store.log().scanWrappedKeys((sequence, stored) -> {
      keys.add(store.log().requireEntry(sequence), stored);
      return true;
    });
  }

  private Cluster cluster() {
    return store.state().requireCluster();
  }

  /** A proposal of this kind, in the given tenant if the kind allows it, or else in the system tenant. */
  byte[] next(EntryKind kind, int tenant, long clock) {
    LogState state = store.state();
    int of = kind.subject() == Subject.SECRET || kind.subject() == Subject.POLICY || kind.subject() == Subject.AUDIT
        || kind.subject() == Subject.NOTE || kind.subject() == Subject.SCOPE || kind.subject() == Subject.ISSUER
            ? tenant
            : 0;
    if ((kind == EntryKind.ACCESS_BATCH || kind == EntryKind.STORAGE_CONFIGURED) && tenant == target) {
      of = 0;
    }
    BlindedName request = new BlindedName(7, ++requests);
    TenantKeys tenantKeys = keys.of(of).orElseThrow();
    boolean control = kind.isControl();
    int commands = control || random.nextInt(4) > 0 ? 1 : 2;
    List<EncryptedCommand> encrypted = IntStream.range(0, commands)
        .mapToObj(ordinal -> encrypted(kind, tenantKeys, request, ordinal)).toList();
    return new Proposal(of, tenantKeys.blindActor("spiffe://spike.ist/hostile"), request,
        control ? 0 : clock + FIVE_MINUTES, control ? 0 : state.authorizationSequence(of),
        control ? 0 : state.authorizationSequence(0),
        cluster().rootEpoch(), encrypted).encode();
  }

  /**
   * @param versions the versions of the affected secret
   */
  private Command command(EntryKind kind, List<Version> versions) {
    return switch (kind) {
      case INITIALIZED -> Scenario.initialize();
      case SHARDS_DISTRIBUTED -> new ClusterEvent.ShardsDistributed(cluster().rootEpoch());
      // An unknown level stops the node by design, because only a newer version would propose it.
      case FEATURE_LEVEL_RAISED -> new ClusterEvent.FeatureLevelRaised(random.nextInt(4) == 0
          ? random.nextInt(FeatureLevel.NEWEST + 1)
          : Math.min(cluster().featureLevel() + 1, FeatureLevel.NEWEST));
      case SEALED -> new ClusterEvent.Sealed();
      case UNSEALED -> new ClusterEvent.Unsealed(random.nextBoolean() ? KeySource.KEEPERS : KeySource.RECOVERY_SHARDS);
      case MEMBER_CHANGED -> new ClusterEvent.MemberChanged(random.nextBoolean(), "nexus-" + random.nextInt(9));
      case RECOVERY_SHARDS_GIVEN -> new ClusterEvent.RecoveryShardsGiven(cluster().rootEpoch());
      case ROOT_ROTATION_STARTED -> new ClusterEvent.RootRotationStarted(cluster().rootEpoch() + 1, 2, 1, bytes(32),
          List.of(bytes(32), bytes(32)), true);
      case KEYS_REWRAPPED -> new ClusterEvent.KeysRewrapped(cluster().rootEpoch(), targetKeyRows());
      case ROOT_ROTATION_CLOSED -> new ClusterEvent.RootRotationClosed(cluster().rootEpoch(), true);
      case EPOCH_STARTED -> new ClusterEvent.EpochStarted(cluster().clusterEpoch() + 1, store.state().sequence());
      case FROZEN -> new ClusterEvent.Frozen();
      case HOLDER_SHARDS_STORED -> new ClusterEvent.HolderShardsStored(cluster().rootEpoch());
      case UNFROZEN -> new ClusterEvent.Unfrozen(cluster().frozenSequence());
      case TENANT_CREATED -> new TenantEvent.TenantCreated(cluster().largestTenant() + random.nextInt(3));
      case TENANT_KEY_ROTATED -> new TenantCommand.RotateTenantKey(target);
      case PAYLOADS_ENCRYPTED_ANEW -> reencrypt();
      case TENANT_KEY_RETIRED -> new TenantEvent.TenantKeyRetired(target, random.nextInt(4), tenant().firstSequence());
      case CIPHER_KEY_IMPORTED -> new TenantEvent.CipherKeyImported(target);
      case CIPHER_KEY_ROTATED -> new TenantCommand.RotateCipherKey(target);
      // Never suspends the tenant, which would mask other damage.
      case TENANT_CHANGED ->
        new TenantEvent.TenantChanged(target, new TenantSettings(Map.of(TenantSetting.CLOSED_TO_OPERATOR,
            (long) random.nextInt(2), TenantSetting.MAX_REQUESTS, random.nextLong(Long.MAX_VALUE))));
      case TENANT_KEYS_MOVED -> new TenantCommand.MoveKeys(new TenantEvent.TenantKeysMoved(target, 1, bytes(32),
          List.of(bytes(32)), List.of(tenant().firstSequence())), tenant().lastSequence());
      // Never erases the tenant, which would mask other damage.
      case TENANT_ERASED -> new TenantEvent.TenantErased(0);
      case TENANT_KEYS_ERASED -> new TenantEvent.TenantKeysErased(target, tenant().firstSequence());
      case TENANT_PAYLOADS_ERASED -> new TenantEvent.TenantPayloadsErased(target, random.nextLong());
      case TENANT_ERASURE_CERTIFIED -> new TenantEvent.TenantErasureCertified(target, random.nextLong());
      case SECRET_WRITTEN -> new SecretCommand.WriteSecret(OptionalLong.empty(), 1 + random.nextInt(3));
      case SECRET_DELETED -> new SecretCommand.DeleteVersions(numbers());
      case SECRET_UNDELETED -> new SecretCommand.UndeleteVersions(numbersOf(hidden(versions)));
      case SECRET_DESTROYED -> new SecretCommand.DestroyVersions(numbers());
      case SECRET_DESTROYED_BY_ENTRY -> new SecretCommand.DestroyVersions(
          versions.stream().map(Version::number).toList(), entries(versions));
      case SECRET_PRUNED -> new SecretCommand.PruneVersions(entries(hidden(versions)), numbers());
      case SECRET_IMPORTED ->
        new SecretCommand.ImportSecret(random.nextBoolean() ? Long.MAX_VALUE : 1 + random.nextInt(9),
            Long.MAX_VALUE, 1, 1 + random.nextInt(3));
      case PERMISSION_NOTE_WRITTEN -> new MetadataCommand.WritePermissionRecord(random.nextBoolean() ? 0 : -1);
      case NOTE_WRITTEN -> new MetadataCommand.WriteMetadata(random.nextBoolean() ? 0 : -1);
      case POLICY_WRITTEN -> new PolicyCommand.WritePolicy(OptionalLong.empty());
      case POLICY_DELETED -> new PolicyCommand.DeletePolicy(OptionalLong.empty());
      case ACCESS_DENIED -> new AuditEvent.AccessDenied("", -1, Long.MAX_VALUE, Long.MIN_VALUE);
      case ACCESS_DENIED_BY_NODE -> new AuditEvent.AccessDenied("node-1", 0, -1, 0);
      case ACCESS_RECORDED -> new AuditEvent.AccessRecorded("node-1", 1 + random.nextInt(5), 1 + random.nextInt(5),
          random.nextBoolean() ? Long.MAX_VALUE : 9, bytes(32));
      case RETENTION_CHANGED -> new AuditEvent.RetentionChanged(random.nextInt(4) - 1, random.nextInt(4) - 1);
      case RECORDS_REMOVED -> removal();
      case RETENTION_CHANGED_KEEPING_SUMMARY -> new AuditEvent.RetentionChanged(random.nextInt(4) - 1, 1, true);
      case STORAGE_CONFIGURED -> new StorageConfigured(random.nextInt(3) - 1, random.nextBoolean());
      case ACCESS_BATCH -> new RecordBatch(SectionList.newBuilder().setNode("node-1")
          .addSections(StoredSection.newBuilder()
              .setSection(
                  wrap(new Section(target, 1 + random.nextInt(9), 1 + random.nextInt(5), 9, 0, bytes(32)).encode()))
              .setRecords(wrap(ByteBuffer.wrap(bytes(64)).putInt(tenant().keyEpoch()).array())))
          .build());
      case LOG_COMPACTED -> new CompactCommand(CompactLog.newBuilder().setStep(random.nextInt(9)).setFirst(1)
          .setLast(random.nextLong()).addAllTokens(numbers()).setSignature(wrap(bytes(64))).build());
      case CHECKPOINTED -> new LogEvent.Checkpointed("spike/" + "0".repeat(32) + "/1\n1\n" + "A".repeat(43) + "=\n");
      case STATE_ROOT_RECORDED -> new LogCommand.RecordStateRoot(random.nextBoolean()
          ? Optional.empty()
          : Optional.of(new ScrubRange(1 + random.nextInt(6), bytes(random.nextInt(65)), 1 << 30)));
      case NODE_ERASED -> new NodeEvent.NodeErased("node-1", random.nextInt(3) - 1);
      case ISSUER_WRITTEN -> new IssuerCommand.WriteIssuer(random.nextBoolean() ? 0 : -1);
      case ISSUER_DELETED -> new IssuerCommand.DeleteIssuer();
      case SCOPE_LIMITED ->
        new ScopeEvent.ScopeLimited(1 + random.nextInt(2), TenantSettings.of(TenantSetting.MAX_BYTES, 1));
      case SCOPE_COUNTED ->
        new ScopeEvent.ScopeCounted(1 + random.nextInt(2), new Usage(Long.MAX_VALUE, Long.MAX_VALUE, 1, 0));
    };
  }

  /** Removes records that still exist and are sometimes old enough. */
  private Command removal() {
    int of = random.nextBoolean() ? target : 1;
    RetentionState.AuditKind which = RetentionState.AuditKind.of(1 + random.nextInt(2));
    List<Long> entries = LongStream
        .rangeClosed(store.log().retention(of).removedUpTo(which) + 1, store.state().sequence())
        .filter(sequence -> {
          Header header = store.log().requireEntry(sequence).header();
          return header.tenant() == of && which.isStoredIn(header.kind());
        }).limit(1 + random.nextInt(2)).boxed().toList();
    return new AuditEvent.RecordsRemoved(which, entries.isEmpty() || random.nextInt(4) == 0 ? numbers() : entries);
  }

  private Tenant tenant() {
    return Optional.ofNullable(store.state().tenants().get(target)).orElseThrow();
  }

  private List<Long> numbers() {
    return random.ints(random.nextInt(4), -1, 6).mapToObj(Long::valueOf).toList();
  }

  private List<Long> numbersOf(List<Version> versions) {
    return random.nextBoolean() ? numbers() : versions.stream().map(Version::number).toList();
  }

  private static List<Version> hidden(List<Version> versions) {
    return versions.stream().filter(Version::isSoftDeleted).toList();
  }

  private List<Long> entries(List<Version> versions) {
    return versions.isEmpty() || random.nextInt(4) == 0
        ? List.of(1 + random.nextLong(store.state().sequence()))
        : versions.stream().map(Version::sequence).toList();
  }

  private List<Long> targetKeyRows() {
    List<Long> rows = new ArrayList<>();
    store.log().scanWrappedKeys((sequence, stored) -> {
      if (sequence < cluster().root().startSequence() && !rowOf(sequence).isEmpty()
          && rowOf(sequence).stream().allMatch(key -> key.tenant() == target)) {
        rows.add(sequence);
      }
      return true;
    });
    return rows;
  }

  private List<WrappedKey> rowOf(long sequence) {
    try {
      Header header = store.log().requireEntry(sequence).header();
      return WrappedKey
          .decode(Payload.readUnencrypted(PayloadType.KEYS, header.payload(PayloadType.KEYS).orElseThrow().commitment(),
              store.log().payload(sequence, PayloadType.KEYS).orElseThrow()));
    } catch (DecryptionException e) {
      throw new AssertionError(e);
    }
  }

  /** A re-encryption that passes validation, but whose payloads cannot be decrypted. */
  private Command reencrypt() {
    Tenant tenant = tenant();
    long upTo = Math.min(tenant.rotationSequence(), tenant.reencryptedUpTo() + TenantKeyDecider.MAX_ENTRIES);
    List<TenantCommand.Reencrypt.Replacement> renewed = new ArrayList<>();
    for (long sequence = tenant.reencryptedUpTo() + 1; sequence <= upTo; sequence++) {
      Header header = store.log().requireEntry(sequence).header();
      for (PayloadInfo info : header.payloads()) {
        if (header.tenant() == target && TenantKeyDecider.isEncrypted(info.type())
            && store.log().payload(sequence, info.type()).filter(p -> Payload.epoch(p) != tenant.keyEpoch())
                .isPresent()) {
          renewed.add(new TenantCommand.Reencrypt.Replacement(new PayloadKey(sequence, info.type()),
              garbage(info.type(), info.size(), tenant.keyEpoch()).stored()));
        }
      }
    }
    return new TenantCommand.Reencrypt(target, tenant.keyEpoch(), upTo, renewed);
  }

  private EncryptedCommand encrypted(EntryKind requested, TenantKeys of, BlindedName request, int ordinal) {
    String name = NAMES.get(random.nextInt(NAMES.size()));
    Command command = command(requested, store.log().secret(of.tenant(), of.blindPath(Subject.SECRET, name))
        .map(Secret::versions).orElse(List.of()));
    EntryKind kind = command.kind();
    BlindedName stream = stream(command, of, name);
    boolean keyless = kind.payloadLayout() == PayloadLayout.NOTHING;
    int epoch = keyless
        ? 0
        : Optional.ofNullable(store.state().tenants().get(of.tenant())).map(Tenant::keyEpoch).orElse(1);
    Payload.Context context = new Payload.Context(cluster().clusterId(), of.tenant(), stream, kind,
        PayloadType.DESCRIPTOR,
        request, ordinal);
    List<EncryptedPayload> parts = new ArrayList<>();
    if (!keyless) {
      String claimed = switch (random.nextInt(4)) {
        case 0 -> falseName;
        case 1 -> random.nextBoolean() ? "" : "x".repeat(100_000);
        default -> name;
      };
      parts.add(part(of, epoch, context, Descriptor.newBuilder().setPath(claimed).build().toByteArray()));
    }
    if (kind == EntryKind.SECRET_WRITTEN || kind == EntryKind.SECRET_IMPORTED || kind == EntryKind.POLICY_WRITTEN
        || kind == EntryKind.ACCESS_RECORDED || kind.subject() == Subject.NOTE || kind == EntryKind.ISSUER_WRITTEN) {
      parts.add(part(of, epoch,
          new Payload.Context(context.clusterId(), of.tenant(), stream, kind, PayloadType.VALUE, request,
              ordinal),
          value()));
    }
    List<WrappedKey> attached = keysFor(command);
    if (!attached.isEmpty()) {
      parts.add(clear(PayloadType.KEYS, WrappedKey.encode(attached)));
    }
    if (!kind.isControl() && ordinal == 0) {
      parts.add(clear(PayloadType.REQUEST, bytes(random.nextInt(40))));
    }
    // Existing scopes, duplicates and unknown scopes.
    List<Integer> scopes = kind.subject() == Subject.SECRET
        ? random.ints(random.nextInt(4), -1, 6).boxed().toList()
        : List.of();
    return new EncryptedCommand(command, stream, epoch, scopes, parts);
  }

  private BlindedName stream(Command command, TenantKeys of, String name) {
    return switch (command) {
      case LogCommand.RecordStateRoot _ -> StateRootHead.STREAM;
      case ClusterEvent _,LogCommand _,RecordBatch _ -> BlindedName.NONE;
      case StorageConfigured _,CompactCommand _ -> StorageSettings.STREAM;
      case NodeEvent.NodeErased c -> NodeErasure.stream(c.node());
      case AuditEvent.AccessRecorded c -> NodeErasure.stream(c.node());
      case AuditEvent.RetentionChanged _,AuditEvent.RecordsRemoved _ -> RetentionState.STREAM;
      // Sometimes uses the stream of a node's access records.
      case AuditEvent.AccessDenied _ ->
        random.nextBoolean() ? NodeErasure.stream("node-1") : of.blindPath(Subject.AUDIT, name);
      case TenantEvent.TenantCreated _ -> of.blindPath(Subject.TENANT, name);
      case TenantCommand _ -> store.log().requireEntry(tenant().firstSequence()).header().stream();
      case SecretCommand _ -> of.blindPath(Subject.SECRET, name);
      case PolicyCommand _ -> of.blindPath(Subject.POLICY, name);
      case MetadataCommand _ -> of.blindPath(Subject.NOTE, name);
      case IssuerCommand _ -> of.blindPath(Subject.ISSUER, name);
      case ScopeEvent e -> ScopeHead.stream(e.scope());
      default -> throw new IllegalArgumentException("no subject has " + command);
    };
  }

  private byte[] value() {
    byte[] content = switch (random.nextInt(3)) {
      case 0 -> new PolicyText("(".repeat(random.nextInt(200)), "a{1000}{1000}", List.of(Permission.SUPER),
          PatternForm.FULL).encode();
      case 1 -> new PolicyText("", "", List.of(), PatternForm.FULL).encode();
      default -> bytes(random.nextInt(100));
    };
    return random.nextInt(4) == 0
        ? content
        : Value.newBuilder().setContent(ByteString.copyFrom(content)).build().toByteArray();
  }

  /** Keys that pass validation, although almost none is usable. */
  private List<WrappedKey> keysFor(Command command) {
    int current = cluster().rootEpoch();
    return switch (command) {
      case TenantEvent.TenantCreated c -> tenantKeys(c.number());
      case ClusterEvent.Initialized _ -> tenantKeys(0);
      case TenantEvent.CipherKeyImported _ -> List.of(key(WrappedKey.Type.IMPORTED_CIPHER, target, 0, current));
      case TenantCommand.RotateTenantKey _ ->
        List.of(key(WrappedKey.Type.TENANT, target, tenant().keyEpoch() + 1, current));
      case TenantCommand.RotateCipherKey _ ->
        List.of(key(WrappedKey.Type.CIPHER, target, tenant().cipherEpoch() + 1, current));
      case ClusterEvent.RootRotationStarted c -> List.of(key(WrappedKey.Type.SHARE_SET, 0, 0, c.rootEpoch()),
          key(WrappedKey.Type.ROOT, 0, c.rootEpoch(), current), key(WrappedKey.Type.ROOT, 0, current, c.rootEpoch()),
          key(WrappedKey.Type.SHARE_SET, 0, 0, current));
      case ClusterEvent.RootRotationClosed _ -> List.of(key(WrappedKey.Type.SHARE_SET, 0, 0, current));
      case ClusterEvent.KeysRewrapped c -> c.entries().stream().flatMap(entry -> rowOf(entry).stream())
          .map(key -> key(key.type(), key.tenant(), key.keyEpoch(), current)).toList();
      case TenantCommand.MoveKeys c -> store.log().payload(c.event().entries().getFirst(), PayloadType.KEYS).isEmpty()
          ? List.of()
          : rowOf(c.event().entries().getFirst()).stream().map(key -> key.tenant() == target
              ? new WrappedKey(key.type(), target, key.keyEpoch(), key.rootEpoch(), bytes(88))
              : key).toList();
      case TenantEvent.TenantKeyRetired c -> store.log().payload(c.entry(), PayloadType.KEYS).isEmpty()
          ? List.of()
          : rowOf(c.entry()).stream().filter(key -> !TenantKeyDecider.isKey(key, target, c.epoch())).toList();
      default -> List.of();
    };
  }

  private List<WrappedKey> tenantKeys(int number) {
    int current = cluster().rootEpoch();
    List<WrappedKey> attached = new ArrayList<>(List.of(key(WrappedKey.Type.TENANT, number, 1, current),
        key(WrappedKey.Type.CIPHER, number, 1, current), key(WrappedKey.Type.NAME, number, 0, current)));
    if (random.nextInt(3) == 0) {
      // Add newer keys for other tenants, and a log signing key.
      for (int tenant : store.state().tenants().keySet()) {
        attached.add(key(WrappedKey.Type.TENANT, tenant, 99, current));
      }
      attached.add(key(WrappedKey.Type.LOG, 0, 1, current));
    }
    return attached;
  }

  private WrappedKey key(WrappedKey.Type type, int tenant, int epoch, int rootEpoch) {
    if (random.nextInt(3) == 0 || rootEpoch != root.epoch()) {
      return new WrappedKey(type, tenant, epoch, rootEpoch, bytes(random.nextInt(100)));
    }
    try (SecretBytes key = SecretBytes.copyOf(bytes(random.nextBoolean() ? 32 : 1 + random.nextInt(40)))) {
      return root.wrap(type, tenant, epoch, key);
    }
  }

  /** A correctly encrypted part, or garbage. */
  private EncryptedPayload part(TenantKeys of, int epoch, Payload.Context context, byte[] content) {
    if (random.nextInt(3) == 0 || of.epoch() != epoch) {
      Payload garbage = garbage(context.type(), PayloadInfo.COMMITMENT_BYTES, epoch);
      return new EncryptedPayload(new PayloadInfo(context.type(), garbage.size(), garbage.commitment()),
          garbage.stored());
    }
    Payload encrypted = Payload.encrypt(of.payloadKey(context.kind().subject()), epoch, context, content);
    return new EncryptedPayload(new PayloadInfo(context.type(), encrypted.size(), encrypted.commitment()),
        encrypted.stored());
  }

  private Payload garbage(PayloadType part, int size, int epoch) {
    byte[] stored = bytes(Payload.STORED_PREFIX_BYTES + Crypto.NONCE_BYTES + size + Crypto.TAG_BYTES);
    ByteBuffer.wrap(stored).put((byte) Payload.AES_256_GCM).putInt(epoch);
    return new Payload(size, bytes(PayloadInfo.COMMITMENT_BYTES), stored);
  }

  private static EncryptedPayload clear(PayloadType part, byte[] content) {
    Payload payload = Payload.unencrypted(part, content);
    return new EncryptedPayload(new PayloadInfo(part, payload.size(), payload.commitment()), payload.stored());
  }

  private byte[] bytes(int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }

  @Override
  public void close() {
    keys.close();
    root.close();
  }
}
