package io.spike.client.audit;

import java.util.Map;

/** Maps the numeric type codes of log entries to their names; see docs/reference/verify.md, section "Subjects and kinds". */
public final class EntryKinds {

  private static final Map<Integer, String> NAMES = Map.ofEntries(Map.entry(1, "Initialized"),
      Map.entry(2, "ShardsDistributed"), Map.entry(3, "FeatureLevelRaised"), Map.entry(16, "TenantCreated"),
      Map.entry(17, "TenantKeyRotated"), Map.entry(18, "CipherKeyImported"), Map.entry(19, "PayloadsResealed"),
      Map.entry(20, "TenantKeyRetired"), Map.entry(21, "CipherKeyRotated"),
      Map.entry(22, "TenantChanged"), Map.entry(23, "TenantErased"),
      Map.entry(24, "TenantKeysErased"), Map.entry(25, "TenantPayloadsErased"), Map.entry(26, "TenantErasureCertified"),
      Map.entry(27, "TenantKeysMoved"),
      Map.entry(4, "Sealed"), Map.entry(5, "Unsealed"), Map.entry(6, "RecoveryShardsGiven"),
      Map.entry(7, "RootRotationStarted"), Map.entry(8, "KeysRewrapped"), Map.entry(9, "RootRotationClosed"),
      Map.entry(10, "MemberChanged"),
      Map.entry(12, "EpochStarted"), Map.entry(13, "Frozen"), Map.entry(14, "Unfrozen"),
      Map.entry(15, "HolderShardsStored"),
      Map.entry(32, "SecretWritten"),
      Map.entry(33, "SecretDeleted"), Map.entry(34, "SecretUndeleted"), Map.entry(35, "SecretDestroyed"),
      Map.entry(36, "SecretImported"), Map.entry(37, "SecretPruned"), Map.entry(38, "SecretDestroyed"),
      Map.entry(39, "NoteWritten"), Map.entry(40, "NoteWritten"),
      Map.entry(48, "PolicyWritten"), Map.entry(49, "PolicyDeleted"),
      Map.entry(64, "AccessDenied"), Map.entry(65, "AccessDenied"),
      Map.entry(66, "AccessRecorded"), Map.entry(67, "AccessBatch"),
      Map.entry(76, "RetentionChanged"), Map.entry(77, "RecordsRemoved"),
      Map.entry(78, "RetentionChanged"), Map.entry(79, "StorageConfigured"), Map.entry(80, "Checkpointed"),
      Map.entry(81, "StateRootRecorded"), Map.entry(82, "LogCompacted"),
      Map.entry(96, "NodeErased"),
      Map.entry(112, "ScopeLimited"), Map.entry(113, "ScopeCounted"), Map.entry(128, "IssuerWritten"),
      Map.entry(129, "IssuerDeleted"));

  private EntryKinds() {}

  /** Maps the code of every kind known to this version to its name. */
  public static Map<Integer, String> names() {
    return NAMES;
  }
}
