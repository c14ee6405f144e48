package io.spike.store.codec;

import static io.spike.store.proposal.ProtoFields.wrap;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.ScrubRange;
import io.spike.store.entry.Usage;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerEvent;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.node.NodeEvent;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.proposal.Command;
import io.spike.store.proto.CompactLog;
import io.spike.store.proto.SectionList;
import io.spike.store.proto.SegmentRow;
import io.spike.store.proto.StoredSection;
import io.spike.store.proto.TenantEpoch;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.AccessBatch;
import io.spike.store.segment.CompactCommand;
import io.spike.store.segment.CompactionStep;
import io.spike.store.segment.LogCompacted;
import io.spike.store.segment.RecordBatch;
import io.spike.store.segment.Section;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** One example event and command of each kind. Their bytes are in golden files that never change. */
final class Examples {

  private Examples() {}

  static Event event(EntryKind kind) {
    return switch (kind) {
      case INITIALIZED -> new ClusterEvent.Initialized(filled(16, 1), 3, 2, filled(32, 2),
          List.of(filled(32, 3), filled(32, 4), filled(32, 5)), filled(32, 6), filled(32, 7), 1);
      case SHARDS_DISTRIBUTED -> new ClusterEvent.ShardsDistributed(0x0102);
      case FEATURE_LEVEL_RAISED -> new ClusterEvent.FeatureLevelRaised(2);
      case SEALED -> new ClusterEvent.Sealed();
      case UNSEALED -> new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS);
      case RECOVERY_SHARDS_GIVEN -> new ClusterEvent.RecoveryShardsGiven(0x0506);
      case ROOT_ROTATION_STARTED ->
        new ClusterEvent.RootRotationStarted(5, 3, 2, filled(32, 2),
            List.of(filled(32, 3), filled(32, 4), filled(32, 5)),
            true);
      case KEYS_REWRAPPED -> new ClusterEvent.KeysRewrapped(5, List.of(1L, 0x0203L));
      case ROOT_ROTATION_CLOSED -> new ClusterEvent.RootRotationClosed(5, false);
      case MEMBER_CHANGED -> new ClusterEvent.MemberChanged(false, "nexus-4");
      case EPOCH_STARTED -> new ClusterEvent.EpochStarted(2, 0x0102);
      case FROZEN -> new ClusterEvent.Frozen();
      case HOLDER_SHARDS_STORED -> new ClusterEvent.HolderShardsStored(0x0506);
      case UNFROZEN -> new ClusterEvent.Unfrozen(0x0102);
      case TENANT_CREATED -> new TenantEvent.TenantCreated(0x0304);
      case TENANT_KEY_ROTATED -> new TenantEvent.TenantKeyRotated(0x0304, 2);
      case PAYLOADS_ENCRYPTED_ANEW -> new TenantEvent.PayloadsReencrypted(0x0304, 2, 0x0506,
          List.of(new PayloadKey(1, PayloadType.DESCRIPTOR), new PayloadKey(1, PayloadType.VALUE),
              new PayloadKey(0x0405, PayloadType.VALUE)));
      case TENANT_KEY_RETIRED -> new TenantEvent.TenantKeyRetired(0x0304, 1, 0x0506);
      case CIPHER_KEY_IMPORTED -> new TenantEvent.CipherKeyImported(0x0506);
      case CIPHER_KEY_ROTATED -> new TenantEvent.CipherKeyRotated(0x0506, 2);
      case TENANT_CHANGED ->
        new TenantEvent.TenantChanged(0x0304, new TenantSettings(Map.of(TenantSetting.SUSPENDED, 0L,
            TenantSetting.MAX_BYTES, 0x0506L)));
      case TENANT_KEYS_MOVED -> keysMoved();
      case TENANT_ERASED -> new TenantEvent.TenantErased(0x0304);
      case TENANT_KEYS_ERASED -> new TenantEvent.TenantKeysErased(0x0304, 0x0506);
      case TENANT_PAYLOADS_ERASED -> new TenantEvent.TenantPayloadsErased(0x0304, 0x0506);
      case TENANT_ERASURE_CERTIFIED -> new TenantEvent.TenantErasureCertified(0x0304, 0x0506);
      case SECRET_WRITTEN -> new SecretEvent.SecretWritten(10, List.of(1L, 2L));
      case SECRET_DELETED -> new SecretEvent.SecretDeleted(List.of(3L));
      case SECRET_UNDELETED -> new SecretEvent.SecretUndeleted(List.of(3L, 4L));
      case SECRET_DESTROYED -> new SecretEvent.SecretDestroyed(List.of());
      case SECRET_PRUNED -> new SecretEvent.SecretPruned(List.of(3L), List.of(0x0506L, 0x0708L));
      case SECRET_DESTROYED_BY_ENTRY -> new SecretEvent.SecretDestroyed(List.of(3L), List.of(0x0506L, 0x0708L));
      case SECRET_IMPORTED -> new SecretEvent.SecretImported(10, 0x1718, 0x191a, List.of(1L, 4L));
      case NOTE_WRITTEN -> new MetadataEvent.MetadataWritten();
      case PERMISSION_NOTE_WRITTEN -> new MetadataEvent.PermissionRecordWritten();
      case ISSUER_WRITTEN -> new IssuerEvent.IssuerWritten();
      case ISSUER_DELETED -> new IssuerEvent.IssuerDeleted();
      case POLICY_WRITTEN -> new PolicyEvent.PolicyWritten();
      case POLICY_DELETED -> new PolicyEvent.PolicyDeleted(9);
      case ACCESS_DENIED -> new AuditEvent.AccessDenied("", 5, 6, 7);
      case ACCESS_DENIED_BY_NODE -> new AuditEvent.AccessDenied("nexus-2", 5, 6, 7);
      case ACCESS_RECORDED -> new AuditEvent.AccessRecorded("nexus-3", 0x0a0b, 8, 9, filled(32, 7));
      case RETENTION_CHANGED -> new AuditEvent.RetentionChanged(0x0102, 0x0304);
      case RECORDS_REMOVED -> new AuditEvent.RecordsRemoved(RetentionState.AuditKind.DENIALS, List.of(5L, 0x0607L));
      case CHECKPOINTED -> new LogEvent.Checkpointed("\u2014 note\n");
      case RETENTION_CHANGED_KEEPING_SUMMARY -> new AuditEvent.RetentionChanged(0x0102, 0x0304, true);
      case STORAGE_CONFIGURED -> new StorageConfigured(0x0506, true);
      case ACCESS_BATCH -> new AccessBatch(filled(32, 7), "nexus-3");
      case LOG_COMPACTED -> new LogCompacted(CompactionStep.TRIM, 5, 0x0607, filled(32, 8));
      case STATE_ROOT_RECORDED -> new LogEvent.StateRootRecorded(0x1314, filled(32, 8),
          Optional.of(new ScrubRange(5, filled(3, 9), 0x1516)));
      case NODE_ERASED -> new NodeEvent.NodeErased("nexus-1", 8);
      case SCOPE_LIMITED -> new ScopeEvent.ScopeLimited(0x0304, TenantSettings.of(TenantSetting.MAX_SECRETS, 0x0506));
      case SCOPE_COUNTED -> new ScopeEvent.ScopeCounted(0x0304, new Usage(5, 6, 0x0708, 0));
    };
  }

  /** The command that produces an entry of this kind. */
  static Command command(EntryKind kind) {
    List<byte[]> commitments = List.of(filled(32, 3), filled(32, 4), filled(32, 5));
    return switch (kind) {
      case INITIALIZED -> new ClusterEvent.Initialized(filled(16, 1), 3, 2, filled(32, 2), commitments, filled(32, 6),
          filled(32, 7), FeatureLevel.FIRST);
      case SHARDS_DISTRIBUTED -> new ClusterEvent.ShardsDistributed(0x0102);
      case FEATURE_LEVEL_RAISED -> new ClusterEvent.FeatureLevelRaised(2);
      case SEALED -> new ClusterEvent.Sealed();
      case UNSEALED -> new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS);
      case RECOVERY_SHARDS_GIVEN -> new ClusterEvent.RecoveryShardsGiven(0x0506);
      case ROOT_ROTATION_STARTED -> new ClusterEvent.RootRotationStarted(5, 3, 2, filled(32, 2), commitments, true);
      case KEYS_REWRAPPED -> new ClusterEvent.KeysRewrapped(5, List.of(1L, 0x0203L));
      case ROOT_ROTATION_CLOSED -> new ClusterEvent.RootRotationClosed(5, true);
      case MEMBER_CHANGED -> new ClusterEvent.MemberChanged(true, "nexus-4");
      case EPOCH_STARTED -> new ClusterEvent.EpochStarted(2, 0x0102);
      case FROZEN -> new ClusterEvent.Frozen();
      case HOLDER_SHARDS_STORED -> new ClusterEvent.HolderShardsStored(0x0506);
      case UNFROZEN -> new ClusterEvent.Unfrozen(0x0102);
      case TENANT_CREATED -> new TenantEvent.TenantCreated(0x0304);
      case TENANT_KEY_ROTATED -> new TenantCommand.RotateTenantKey(0x0304);
      case PAYLOADS_ENCRYPTED_ANEW -> new TenantCommand.Reencrypt(0x0304, 2, 0x0506,
          List.of(new TenantCommand.Reencrypt.Replacement(new PayloadKey(7, PayloadType.VALUE), filled(3, 8))));
      case TENANT_KEY_RETIRED -> new TenantEvent.TenantKeyRetired(0x0304, 1, 0x0506);
      case CIPHER_KEY_IMPORTED -> new TenantEvent.CipherKeyImported(0x0506);
      case CIPHER_KEY_ROTATED -> new TenantCommand.RotateCipherKey(0x0506);
      case TENANT_CHANGED ->
        new TenantEvent.TenantChanged(0x0304, new TenantSettings(Map.of(TenantSetting.SUSPENDED, 0L,
            TenantSetting.MAX_BYTES, 0x0506L)));
      case TENANT_KEYS_MOVED -> new TenantCommand.MoveKeys(keysMoved(), 0x0708);
      case TENANT_ERASED -> new TenantEvent.TenantErased(0x0304);
      case TENANT_KEYS_ERASED -> new TenantEvent.TenantKeysErased(0x0304, 0x0506);
      case TENANT_PAYLOADS_ERASED -> new TenantEvent.TenantPayloadsErased(0x0304, 0x0506);
      case TENANT_ERASURE_CERTIFIED -> new TenantEvent.TenantErasureCertified(0x0304, 0x0506);
      case SECRET_WRITTEN -> new SecretCommand.WriteSecret(OptionalLong.of(9), 10);
      case SECRET_DELETED -> new SecretCommand.DeleteVersions(List.of(3L));
      case SECRET_UNDELETED -> new SecretCommand.UndeleteVersions(List.of(3L, 4L));
      case SECRET_DESTROYED -> new SecretCommand.DestroyVersions(List.of(0L, -1L));
      case SECRET_DESTROYED_BY_ENTRY -> new SecretCommand.DestroyVersions(List.of(3L), List.of(0x0708L, 9L));
      case SECRET_PRUNED -> new SecretCommand.PruneVersions(List.of(5L, 0x0607L), List.of(8L));
      case SECRET_IMPORTED -> new SecretCommand.ImportSecret(4, 0x1718, 0x191a, 10);
      case NOTE_WRITTEN -> new MetadataCommand.WriteMetadata(0x0708);
      case PERMISSION_NOTE_WRITTEN -> new MetadataCommand.WritePermissionRecord(0x0708);
      case ISSUER_WRITTEN -> new IssuerCommand.WriteIssuer(0x0708);
      case ISSUER_DELETED -> new IssuerCommand.DeleteIssuer();
      case POLICY_WRITTEN -> new PolicyCommand.WritePolicy(OptionalLong.of(0));
      case POLICY_DELETED -> new PolicyCommand.DeletePolicy(OptionalLong.of(9));
      case ACCESS_DENIED -> new AuditEvent.AccessDenied("", 5, 6, 7);
      case ACCESS_DENIED_BY_NODE -> new AuditEvent.AccessDenied("nexus-2", 5, 6, 7);
      case ACCESS_RECORDED -> new AuditEvent.AccessRecorded("nexus-3", 0x0a0b, 8, 9, filled(32, 7));
      case RETENTION_CHANGED -> new AuditEvent.RetentionChanged(0x0102, 0x0304);
      case RECORDS_REMOVED -> new AuditEvent.RecordsRemoved(RetentionState.AuditKind.DENIALS, List.of(5L, 0x0607L));
      case CHECKPOINTED -> new LogEvent.Checkpointed("\u2014 note\n");
      case RETENTION_CHANGED_KEEPING_SUMMARY -> new AuditEvent.RetentionChanged(0x0102, 0x0304, true);
      case STORAGE_CONFIGURED -> new StorageConfigured(0x0506, true);
      case ACCESS_BATCH -> new RecordBatch(SectionList.newBuilder().setNode("nexus-3")
          .addSections(StoredSection.newBuilder()
              .setSection(wrap(new Section(1, 2, 3, 4, 5, filled(32, 6)).encode())).setRecords(wrap(filled(3, 7))))
          .build());
      case LOG_COMPACTED -> new CompactCommand(CompactLog.newBuilder().setStep(1).setRevision(2).setFirst(3).setLast(4)
          .addRows(SegmentRow.newBuilder().setKey(wrap(filled(2, 5))).setValue(wrap(filled(3, 6))))
          .addEpochs(TenantEpoch.newBuilder().setTenant(7).setEpoch(8)).addTokens(9).setSignature(wrap(filled(64, 10)))
          .build());
      case STATE_ROOT_RECORDED -> new LogCommand.RecordStateRoot(Optional.of(new ScrubRange(5, filled(3, 9), 0x1516)));
      case NODE_ERASED -> new NodeEvent.NodeErased("nexus-1", 8);
      case SCOPE_LIMITED -> new ScopeEvent.ScopeLimited(0x0304, TenantSettings.of(TenantSetting.MAX_SECRETS, 0x0506));
      case SCOPE_COUNTED -> new ScopeEvent.ScopeCounted(0x0304, new Usage(5, 6, 0x0708, 0));
    };
  }

  private static TenantEvent.TenantKeysMoved keysMoved() {
    return new TenantEvent.TenantKeysMoved(0x0304, 2, filled(32, 2),
        List.of(filled(32, 3), filled(32, 4), filled(32, 5)),
        List.of(3L, 0x0506L));
  }

  static byte[] filled(int length, int value) {
    byte[] bytes = new byte[length];
    Arrays.fill(bytes, (byte) value);
    return bytes;
  }
}
