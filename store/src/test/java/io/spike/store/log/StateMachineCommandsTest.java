package io.spike.store.log;

import static io.spike.store.log.Scenario.given;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.spike.store.audit.AuditEvent;
import io.spike.store.audit.RetentionState.AuditKind;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.cluster.NewerLogException;
import io.spike.store.entry.BlindedName;
import io.spike.store.entry.Event;
import io.spike.store.entry.KeySource;
import io.spike.store.entry.PayloadType;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerEvent;
import io.spike.store.node.NodeEvent;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.proposal.Command;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Proposal.EncryptedCommand;
import io.spike.store.proposal.Proposal;
import io.spike.store.proposal.Refusal;
import io.spike.store.secret.PruneDecider;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.StorageConfigured;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Decider tests by subject. SecretDeciderTest covers the rules for secret versions. */
class StateMachineCommandsTest {

  private static final SecretCommand WRITE = new SecretCommand.WriteSecret(OptionalLong.empty(), 10);
  private static final Event WRITTEN = new SecretEvent.SecretWritten(10, List.of());
  private static final long MINUTE = 60_000_000_000L;
  private static final long DAY = 24 * 60 * MINUTE;

  // ---- issuers

  @Test
  void writingTokenIssuerIsRejectedBelowFeatureLevelFour() {
    given(new ClusterEvent.FeatureLevelRaised(2), new ClusterEvent.FeatureLevelRaised(3))
        .when(new IssuerCommand.WriteIssuer(0)).thenRefused(new Refusal.Malformed());
  }

  @Test
  void tokenIssuerWriteChecksRevisionAndSecondDeleteIsRejected() {
    given(new ClusterEvent.FeatureLevelRaised(2), new ClusterEvent.FeatureLevelRaised(3),
        new ClusterEvent.FeatureLevelRaised(4))
        .when(new IssuerCommand.DeleteIssuer()).thenRefused(new Refusal.VersionConflict(0))
        .when(new IssuerCommand.WriteIssuer(0)).then(new IssuerEvent.IssuerWritten())
        .when(new IssuerCommand.WriteIssuer(0)).thenRefused(new Refusal.VersionConflict(6))
        .when(new IssuerCommand.DeleteIssuer()).then(new IssuerEvent.IssuerDeleted())
        .when(new IssuerCommand.DeleteIssuer()).thenRefused(new Refusal.VersionConflict(0))
        .when(new IssuerCommand.WriteIssuer(6)).thenRefused(new Refusal.VersionConflict(7))
        .when(new IssuerCommand.WriteIssuer(7)).then(new IssuerEvent.IssuerWritten());
  }

  // ---- metadata

  @Test
  void metadataWriteRequiresCurrentRevision() {
    given(new ClusterEvent.FeatureLevelRaised(2), new ClusterEvent.FeatureLevelRaised(3))
        .when(new MetadataCommand.WriteMetadata(1)).thenRefused(new Refusal.VersionConflict(0))
        .when(new MetadataCommand.WriteMetadata(0)).then(new MetadataEvent.MetadataWritten())
        .when(new MetadataCommand.WriteMetadata(0)).thenRefused(new Refusal.VersionConflict(5));
  }

  @Test
  void checkAndSetOnHighestVersionIncludesDeletedVersions() {
    Command second = new SecretCommand.IfNewest(1, WRITE);
    given(WRITE, new SecretCommand.DeleteVersions(List.of(1L))).when(new SecretCommand.IfNewest(0, WRITE))
        .thenRefused(new Refusal.VersionConflict(1)).when(second).then(WRITTEN).when(second)
        .thenRefused(new Refusal.VersionConflict(2));
  }

  @Test
  void writeCanChangeMaxVersions() {
    given(WRITE, WRITE, WRITE).when(new SecretCommand.WriteWithMaxVersions(2))
        .then(new SecretEvent.SecretWritten(2, List.of(1L, 2L)))
        .when(WRITE).then(new SecretEvent.SecretWritten(2, List.of(3L)));
  }

  // ---- cluster

  @Test
  void uninitializedClusterRejectsCommands() {
    Scenario.empty().when(WRITE).thenRefused(new Refusal.NotReady())
        .when(new ClusterEvent.ShardsDistributed(1)).thenRefused(new Refusal.NotReady())
        .when(new NodeEvent.NodeErased("nexus-1", 1)).thenRefused(new Refusal.NotReady());
  }

  @Test
  void writesAreRejectedUntilRootKeyShardsAreDistributed() {
    Scenario.empty().and(Scenario.initialize()).when(WRITE).thenRefused(new Refusal.NotReady())
        .when(new ClusterEvent.ShardsDistributed(1)).then(new ClusterEvent.ShardsDistributed(1))
        .when(WRITE).then(WRITTEN);
  }

  @Test
  void secondInitializeIsRejected() {
    given().when(Scenario.initialize()).thenRefused(new Refusal.AlreadyInitialized());
  }

  @Test
  void shardDistributionIsRecordedOnceAndOnlyForCurrentRootKey() {
    given().when(new ClusterEvent.ShardsDistributed(1)).thenRefused(new Refusal.AlreadyInitialized());
    Scenario.empty().and(Scenario.initialize()).when(new ClusterEvent.ShardsDistributed(2))
        .thenRefused(new Refusal.StaleEpoch());
  }

  @Test
  void sealedClusterRejectsWritesButAcceptsAdministrativeCommands() {
    given(WRITE).when(new ClusterEvent.Unsealed(KeySource.KEEPERS)).thenRefused(new Refusal.NothingNew())
        .when(new ClusterEvent.Sealed()).then(new ClusterEvent.Sealed())
        .when(new ClusterEvent.Sealed()).thenRefused(new Refusal.NothingNew())
        .when(WRITE).thenRefused(new Refusal.ClusterSealed())
        .when(new AuditEvent.AccessDenied("", 1, 5, 6)).thenRefused(new Refusal.ClusterSealed())
        .when(new NodeEvent.NodeErased("nexus-1", 1)).then(new NodeEvent.NodeErased("nexus-1", 1))
        .when(new ClusterEvent.Unsealed(KeySource.KEEPERS)).then(new ClusterEvent.Unsealed(KeySource.KEEPERS))
        .when(WRITE).then(WRITTEN);
  }

  @Test
  void frozenClusterRejectsChangesUntilItsNewestFreezeEnds() {
    Command freeze = new ClusterEvent.Frozen();
    Refusal frozen = new Refusal.ClusterFrozen();
    Command denial = new AuditEvent.AccessDenied("nexus-1", 1, 5, 6);
    Scenario scenario = given();
    for (int level = 2; level <= 6; level++) {
      scenario.when(freeze).thenRefused(new Refusal.Malformed()).and(new ClusterEvent.FeatureLevelRaised(level));
    }
    Proposal earlier = scenario.proposal(List.of(WRITE));
    long first = scenario.propose(earlier).then(WRITTEN).and(freeze).state().sequence();

    assertThat(scenario.propose(earlier).outcome()).isInstanceOf(Outcome.Accepted.class);
    scenario.when(WRITE).thenRefused(frozen)
        .whenAll(denial, WRITE).thenRefused(frozen)
        .when(new StorageConfigured(0, false)).thenRefused(frozen)
        .when(new ClusterEvent.FeatureLevelRaised(7)).thenRefused(frozen)
        .and(denial, new ClusterEvent.Sealed(), new ClusterEvent.Unsealed(KeySource.KEEPERS),
            new ClusterEvent.MemberChanged(true, "nexus-4"), new ClusterEvent.RecoveryShardsGiven(1));
    assertThat(scenario.state().requireCluster().frozenSequence()).isEqualTo(first);

    long second = scenario.and(freeze).state().sequence();
    scenario.when(new ClusterEvent.Unfrozen(first)).thenRefused(new Refusal.NothingNew())
        .and(new ClusterEvent.Unfrozen(second))
        .when(new ClusterEvent.Unfrozen(0)).thenRefused(new Refusal.NothingNew())
        .when(WRITE).then(WRITTEN);
  }

  @Test
  void unsealWithRecoveryShardsIsLoggedEvenIfAlreadyUnsealed() {
    Command restore = new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS);
    Scenario scenario = given(new ClusterEvent.Sealed()).when(restore)
        .then(new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS))
        .when(WRITE).then(WRITTEN)
        .when(restore).then(new ClusterEvent.Unsealed(KeySource.RECOVERY_SHARDS));
    assertThat(scenario.state().cluster()).extracting(Cluster::sealed).isEqualTo(false);
  }

  @Test
  void sealIsRejectedUntilRootKeyShardsAreDistributed() {
    Scenario.empty().and(Scenario.initialize()).when(new ClusterEvent.Sealed()).thenRefused(new Refusal.NotReady());
  }

  @Test
  void writeAuthorizedBeforeSealAndUnsealIsRejectedAsStale() {
    Scenario scenario = given();
    Proposal authorizedBefore = scenario.proposal(List.of(WRITE));
    scenario.and(new ClusterEvent.Sealed(), new ClusterEvent.Unsealed(KeySource.KEEPERS)).propose(authorizedBefore)
        .thenRefused(new Refusal.StaleAuthorization());
    assertThat(scenario.state().authorizationSequence(0)).isEqualTo(4);
  }

  @Test
  void recoveryShardExportIsRecordedOnlyForCurrentRootKey() {
    Scenario scenario = given().when(new ClusterEvent.RecoveryShardsGiven(2)).thenRefused(new Refusal.StaleEpoch());
    assertThat(scenario.state().cluster()).extracting(Cluster::recoveryShardsEpoch).isEqualTo(0);
    scenario.when(new ClusterEvent.RecoveryShardsGiven(1)).then(new ClusterEvent.RecoveryShardsGiven(1))
        .when(new ClusterEvent.RecoveryShardsGiven(1)).then(new ClusterEvent.RecoveryShardsGiven(1));
    assertThat(scenario.state().cluster()).extracting(Cluster::recoveryShardsEpoch).isEqualTo(1);
  }

  // ---- state roots

  @Test
  void recordingStateHashNeedsMinimumIntervalAndNewEntry() {
    Command record = new LogCommand.RecordStateRoot(Optional.empty());
    Scenario scenario = given();
    Event root = new LogEvent.StateRootRecorded(2, scenario.state().root(), Optional.empty());
    scenario.when(record).then(root)
        .later(1_000_000_000).when(record).thenRefused(new Refusal.StateRootNotDue()).and(WRITE);
    Event next = new LogEvent.StateRootRecorded(4, scenario.state().root(), Optional.empty());
    scenario.when(record).then(next).and(WRITE).when(record).thenRefused(new Refusal.StateRootNotDue())
        .whenAll(record, record).thenRefused(new Refusal.Malformed());
  }

  // ---- feature level

  @Test
  void featureLevelRisesOnlyByOne() {
    given().when(new ClusterEvent.FeatureLevelRaised(3)).thenRefused(new Refusal.NothingNew())
        .when(new ClusterEvent.FeatureLevelRaised(1)).thenRefused(new Refusal.NothingNew())
        .when(new ClusterEvent.FeatureLevelRaised(2)).then(new ClusterEvent.FeatureLevelRaised(2))
        .when(new ClusterEvent.FeatureLevelRaised(2)).thenRefused(new Refusal.NothingNew());
  }

  @Test
  void newEntryTypeIsRejectedUntilFeatureLevelIsRaised() {
    Command named = new AuditEvent.AccessDenied("nexus-2", 1, 5, 6);
    given().when(named).thenRefused(new Refusal.Malformed())
        .when(new AuditEvent.AccessDenied("", 1, 5, 6)).then(new AuditEvent.AccessDenied("", 1, 5, 6))
        .and(new ClusterEvent.FeatureLevelRaised(2))
        .when(named).then(new AuditEvent.AccessDenied("nexus-2", 1, 5, 6))
        .when(new AuditEvent.AccessDenied("", 1, 5, 6)).then(new AuditEvent.AccessDenied("", 1, 5, 6));
  }

  @Test
  void oldAndNewReleasesApplyIdenticallyUntilFeatureLevelRises() {
    Scenario older = given().withMaxFeatureLevel(1);
    Scenario newer = given().withMaxFeatureLevel(2);
    for (Command command : List.of(WRITE, new AuditEvent.AccessDenied("nexus-2", 1, 5, 6),
        new ClusterEvent.FeatureLevelRaised(3), WRITE, new SecretCommand.DeleteVersions(List.of()))) {
      older.when(command);
      newer.when(command);
      assertThat(older.outcome()).usingRecursiveComparison().isEqualTo(newer.outcome());
    }
    // The roots differ because a request fingerprint has a random salt, but the decisions are the same.
    assertThat(older.state().sequence()).isEqualTo(newer.state().sequence());
    newer.when(new ClusterEvent.FeatureLevelRaised(2)).then(new ClusterEvent.FeatureLevelRaised(2));
    assertThatThrownBy(() -> older.when(new ClusterEvent.FeatureLevelRaised(2))).isInstanceOf(NewerLogException.class)
        .hasMessage("the log was raised to feature level 2, but this version supports only up to 1; upgrade this node");
  }

  // ---- access records

  private static AuditEvent.AccessRecorded accesses(String node, long start, long first, long last) {
    return new AuditEvent.AccessRecorded(node, start, first, last, new byte[32]);
  }

  private static Event recorded(String node, long start, long first, long last) {
    return new AuditEvent.AccessRecorded(node, start, first, last, new byte[32]);
  }

  @Test
  void duplicateOrOutOfOrderAuditRecordsAreRejected() {
    given().when(accesses("n", 5, 1, 3)).then(recorded("n", 5, 1, 3))
        .when(accesses("n", 5, 1, 3)).thenRefused(new Refusal.NothingNew())
        .when(accesses("n", 5, 3, 9)).thenRefused(new Refusal.NothingNew())
        .when(accesses("n", 5, 4, 4)).then(recorded("n", 5, 4, 4))
        .when(accesses("n", 5, 8, 9)).then(recorded("n", 5, 8, 9))
        .when(accesses("n", 5, 5, 7)).thenRefused(new Refusal.NothingNew())
        .when(accesses("m", 5, 1, 1)).then(recorded("m", 5, 1, 1));
  }

  @Test
  void auditRecordNumberingStartsOverAfterNodeRestart() {
    given(accesses("n", 5, 1, 3)).when(accesses("n", 6, 1, 1)).then(recorded("n", 6, 1, 1))
        .when(accesses("n", 5, 4, 4)).thenRefused(new Refusal.NothingNew());
  }

  @Test
  void accessAuditRecordsAreAcceptedWhileSealed() {
    given(new ClusterEvent.Sealed()).when(accesses("n", 5, 1, 3)).then(recorded("n", 5, 1, 3));
  }

  @Test
  void malformedAccessAuditRecordsAreRejected() {
    for (AuditEvent.AccessRecorded wrong : List.of(accesses("n", 0, 1, 1), accesses("n", 1, 0, 1),
        accesses("n", 1, 2, 1),
        accesses("", 1, 1, 1), new AuditEvent.AccessRecorded("n", 1, 1, 1, new byte[31]))) {
      given().when(wrong).thenRefused(new Refusal.Malformed());
    }
  }

  @Test
  void auditRecordsAreRemovableOnlyAfterRetentionPeriod() {
    AuditEvent accessRemoval = new AuditEvent.RecordsRemoved(AuditKind.ANSWERS, List.of(5L));
    AuditEvent denials = new AuditEvent.RecordsRemoved(AuditKind.DENIALS, List.of(6L));
    given(new ClusterEvent.FeatureLevelRaised(2), new ClusterEvent.FeatureLevelRaised(3), accesses("n", 5, 1, 3),
        new AuditEvent.AccessDenied("n", 1, 5, 6)).later(100 * DAY).when(accessRemoval)
        .thenRefused(new Refusal.NothingNew())
        .when(new AuditEvent.RetentionChanged(-1, 0)).thenRefused(new Refusal.Malformed())
        .and(new AuditEvent.RetentionChanged(101, 200)).when(accessRemoval).thenRefused(new Refusal.NothingNew())
        .later(DAY).when(new AuditEvent.RecordsRemoved(AuditKind.ANSWERS, List.of(6L)))
        .thenRefused(new Refusal.Malformed())
        .when(accessRemoval).then(accessRemoval).when(accessRemoval).thenRefused(new Refusal.NothingNew())
        .when(denials).thenRefused(new Refusal.NothingNew())
        .and(new AuditEvent.RetentionChanged(0, 100)).when(denials).then(denials);
  }

  // ---- policy

  @Test
  void policyVersionsContinueAfterRecreation() {
    Command write = new PolicyCommand.WritePolicy(OptionalLong.empty());
    Command delete = new PolicyCommand.DeletePolicy(OptionalLong.empty());
    given().when(delete).thenRefused(new Refusal.PolicyUnknown())
        .when(write).then(new PolicyEvent.PolicyWritten())
        .when(write).then(new PolicyEvent.PolicyWritten())
        .when(delete).then(new PolicyEvent.PolicyDeleted(2))
        .when(delete).thenRefused(new Refusal.PolicyUnknown())
        .when(write).then(new PolicyEvent.PolicyWritten())
        .when(delete).then(new PolicyEvent.PolicyDeleted(3));
  }

  @Test
  void policyChangeChecksExpectedVersion() {
    given().when(new PolicyCommand.WritePolicy(OptionalLong.of(1))).thenRefused(new Refusal.VersionConflict(0))
        .when(new PolicyCommand.WritePolicy(OptionalLong.of(0))).then(new PolicyEvent.PolicyWritten())
        .when(new PolicyCommand.WritePolicy(OptionalLong.of(0))).thenRefused(new Refusal.VersionConflict(1))
        .when(new PolicyCommand.DeletePolicy(OptionalLong.of(2))).thenRefused(new Refusal.VersionConflict(1))
        .when(new PolicyCommand.DeletePolicy(OptionalLong.of(1))).then(new PolicyEvent.PolicyDeleted(1))
        .when(new PolicyCommand.WritePolicy(OptionalLong.of(1))).thenRefused(new Refusal.VersionConflict(0))
        .when(new PolicyCommand.WritePolicy(OptionalLong.of(0))).then(new PolicyEvent.PolicyWritten());
  }

  @Test
  void onlyAcceptedPolicyChangeInvalidatesAuthorization() {
    Scenario scenario = given(new PolicyCommand.WritePolicy(OptionalLong.empty()));
    assertThat(scenario.state().authorizationSequence(0)).isEqualTo(3);
    Proposal authorizedBefore = scenario.proposal(List.of(WRITE));
    scenario.when(new PolicyCommand.DeletePolicy(OptionalLong.of(7))).and(WRITE);
    assertThat(scenario.state().authorizationSequence(0)).isEqualTo(3);
    scenario.and(new PolicyCommand.DeletePolicy(OptionalLong.empty()));
    assertThat(scenario.state().authorizationSequence(0)).isEqualTo(5);
    scenario.propose(authorizedBefore).thenRefused(new Refusal.StaleAuthorization())
        .when(WRITE).then(WRITTEN);
  }

  // ---- tenant

  @Test
  void featureLevelThreeRejectsSkippedTenantIdsAndHugeVersionNumbers() {
    given().when(new TenantEvent.TenantCreated(Integer.MAX_VALUE))
        .then(new TenantEvent.TenantCreated(Integer.MAX_VALUE));
    atLevel3().when(new TenantEvent.TenantCreated(2)).thenRefused(new Refusal.TenantNumberTaken())
        .when(new TenantEvent.TenantCreated(1)).then(new TenantEvent.TenantCreated(1))
        .when(new TenantEvent.TenantCreated(1)).thenRefused(new Refusal.TenantNameTaken())
        .when(new TenantEvent.TenantCreated(2)).then(new TenantEvent.TenantCreated(2));
    SecretCommand highest = new SecretCommand.ImportSecret(Long.MAX_VALUE, 1, 1, 10);
    given().and(highest);
    atLevel3().when(highest).thenRefused(new Refusal.Malformed())
        .when(new SecretCommand.IfCurrent(0, highest)).thenRefused(new Refusal.Malformed());
  }

  @Test
  void tenantCreationWithAnotherTenantsKeysIsRejected() {
    Scenario scenario = atLevel3();
    Proposal first = scenario.proposal(List.of(new TenantEvent.TenantCreated(1)));
    Proposal second = scenario.proposal(List.of(new TenantEvent.TenantCreated(2)));
    EncryptedCommand created = first.commands().getFirst();
    EncryptedCommand foreign = new EncryptedCommand(created.command(), created.stream(), created.keyEpoch(), List.of(),
        List.of(created.payload(PayloadType.DESCRIPTOR).orElseThrow(),
            second.commands().getFirst().payload(PayloadType.KEYS).orElseThrow(),
            created.payload(PayloadType.REQUEST).orElseThrow()));
    scenario.propose(new Proposal(0, first.actor(), first.request(), first.validUntil(), first.tenantAuthorization(),
        first.systemAuthorization(), 1, List.of(foreign))).thenRefused(new Refusal.Malformed());
  }

  @Test
  void writeAfterKeyRotationInSameProposalIsRejected() {
    Command write = new SecretCommand.WriteSecret(OptionalLong.empty(), 10);
    atLevel3().whenAll(new TenantCommand.RotateTenantKey(0), write).thenRefused(new Refusal.Malformed());
  }

  private static Scenario atLevel3() {
    return given(new ClusterEvent.FeatureLevelRaised(2), new ClusterEvent.FeatureLevelRaised(3));
  }

  @Test
  void tenantNumberAndNameAreNeverReused() {
    given(new TenantEvent.TenantCreated(4)).when(new TenantEvent.TenantCreated(4))
        .thenRefused(new Refusal.TenantNameTaken())
        .when(new TenantEvent.TenantCreated(3)).thenRefused(new Refusal.TenantNumberTaken())
        .when(new TenantEvent.TenantCreated(5)).then(new TenantEvent.TenantCreated(5));
  }

  @Test
  void cipherKeyImportRequiresExistingTenant() {
    given(new TenantEvent.TenantCreated(4)).when(new TenantEvent.CipherKeyImported(4))
        .then(new TenantEvent.CipherKeyImported(4))
        .when(new TenantEvent.CipherKeyImported(4)).then(new TenantEvent.CipherKeyImported(4))
        .when(new TenantEvent.CipherKeyImported(0)).then(new TenantEvent.CipherKeyImported(0))
        .when(new TenantEvent.CipherKeyImported(5)).thenRefused(new Refusal.TenantUnknown());
  }

  /** Of two concurrent rotations, the second carries a key for an epoch that already exists. */
  @Test
  void secondOfTwoConcurrentCipherKeyRotationsIsRejected() {
    Scenario scenario = given(new TenantEvent.TenantCreated(4));
    Proposal second = scenario.proposal(List.of(new TenantCommand.RotateCipherKey(4)));
    scenario.when(new TenantCommand.RotateCipherKey(4)).then(new TenantEvent.CipherKeyRotated(4, 2))
        .propose(second).thenRefused(new Refusal.NothingNew())
        .when(new TenantCommand.RotateCipherKey(4)).then(new TenantEvent.CipherKeyRotated(4, 3))
        .when(new TenantCommand.RotateCipherKey(0)).then(new TenantEvent.CipherKeyRotated(0, 2))
        .when(new TenantCommand.RotateCipherKey(5)).thenRefused(new Refusal.TenantUnknown());
    assertThat(scenario.state().tenants().values()).extracting(Tenant::number, Tenant::cipherEpoch, Tenant::keyEpoch)
        .containsExactlyInAnyOrder(tuple(0, 2, 1), tuple(4, 3, 1));
  }

  @Test
  void proposalForUnknownTenantIsRejected() {
    Scenario scenario = given();
    Proposal known = scenario.proposal(List.of(WRITE));
    scenario.propose(new Proposal(7, known.actor(), known.request(), known.validUntil(), 0, known.systemAuthorization(),
        1, known.commands())).thenRefused(new Refusal.TenantUnknown());
  }

  // ---- secret

  @Test
  void proposalWithSeveralCommandsAppliesAllOrNone() {
    given(WRITE).whenAll(WRITE, new SecretCommand.WriteSecret(OptionalLong.of(1), 10))
        .thenRefused(new Refusal.VersionConflict(2))
        .whenAll(WRITE, new SecretCommand.WriteSecret(OptionalLong.of(2), 10)).then(WRITTEN, WRITTEN);
  }

  @Test
  void deleteAndDestroyWithWrongExpectedVersionAreRejected() {
    SecretCommand delete = new SecretCommand.DeleteVersions(List.of());
    given(WRITE, WRITE).when(new SecretCommand.IfCurrent(1, delete)).thenRefused(new Refusal.VersionConflict(2))
        .when(new SecretCommand.IfCurrent(0, new SecretCommand.DestroyVersions(List.of(1L))))
        .thenRefused(new Refusal.VersionConflict(2))
        .when(new SecretCommand.IfCurrent(2, delete)).then(new SecretEvent.SecretDeleted(List.of(2L)));
    given().when(new SecretCommand.IfCurrent(0, delete)).thenRefused(new Refusal.SecretUnknown())
        .when(new SecretCommand.IfCurrent(1, delete)).thenRefused(new Refusal.VersionConflict(0));
  }

  @Test
  void deleteAndDestroyRequireExistingSecret() {
    given().when(new SecretCommand.DeleteVersions(List.of())).thenRefused(new Refusal.SecretUnknown())
        .when(new SecretCommand.DestroyVersions(List.of())).thenRefused(new Refusal.SecretUnknown())
        .and(WRITE)
        .when(new SecretCommand.DeleteVersions(List.of(1L))).then(new SecretEvent.SecretDeleted(List.of(1L)))
        .when(new SecretCommand.UndeleteVersions(List.of(1L))).then(new SecretEvent.SecretUndeleted(List.of(1L)))
        .when(new SecretCommand.DestroyVersions(List.of(1L))).then(new SecretEvent.SecretDestroyed(List.of(1L)));
  }

  @Test
  void versionEvictedByMaxVersionsCanStillBeDestroyed() {
    Command one = new SecretCommand.WriteSecret(OptionalLong.empty(), 1);
    Scenario scenario = given(one, one).when(new SecretCommand.DestroyVersions(List.of(1L), List.of(3L)))
        .then(new SecretEvent.SecretDestroyed(List.of(), List.of(3L)));
    assertThat(scenario.state().requireCluster().lastRemovalSequence()).isEqualTo(scenario.state().sequence());
    scenario.when(new SecretCommand.DestroyVersions(List.of(1L, 2L), List.of(3L, 4L)))
        .then(new SecretEvent.SecretDestroyed(List.of(2L), List.of(3L, 4L)));
  }

  @Test
  void destroyReferencingUnrelatedLogEntriesIsRejected() {
    Command one = new SecretCommand.WriteSecret(OptionalLong.empty(), 1);
    Scenario scenario = given(one, one, new SecretCommand.DeleteVersions(List.of(2L)),
        new PolicyCommand.WritePolicy(OptionalLong.empty()));
    // Another version's entry, a duplicate, a nonexistent entry, an entry that wrote no version, and other streams.
    for (List<Long> entries : List.of(List.of(4L), List.of(3L, 3L), List.of(99L), List.of(5L), List.of(6L),
        List.of(1L))) {
      scenario.when(new SecretCommand.DestroyVersions(List.of(1L), entries)).thenRefused(new Refusal.Malformed());
    }
  }

  @Test
  void deletedVersionIsPrunedPermanentlyAfterRetention() {
    Command prune = new SecretCommand.PruneVersions(List.of(3L), List.of());
    Scenario scenario = given(WRITE, new SecretCommand.DeleteVersions(List.of(1L)))
        .later(PruneDecider.HISTORY_PERIOD_NANOS - MINUTE).when(prune).thenRefused(new Refusal.NothingNew())
        .later(MINUTE).when(prune).then(new SecretEvent.SecretPruned(List.of(1L), List.of(3L)));
    assertThat(scenario.state().requireCluster().lastRemovalSequence()).isEqualTo(scenario.state().sequence());
    scenario.when(new SecretCommand.UndeleteVersions(List.of(1L))).thenRefused(new Refusal.NothingRestored())
        .when(prune).thenRefused(new Refusal.NothingNew());
  }

  @Test
  void versionEvictedByMaxVersionsIsPrunedAfterRetention() {
    Command one = new SecretCommand.WriteSecret(OptionalLong.empty(), 1);
    Command prune = new SecretCommand.PruneVersions(List.of(3L), List.of(4L));
    given(one).later(PruneDecider.HISTORY_PERIOD_NANOS).and(one).when(prune).thenRefused(new Refusal.NothingNew())
        .later(PruneDecider.HISTORY_PERIOD_NANOS).when(new SecretCommand.PruneVersions(List.of(3L), List.of()))
        .thenRefused(new Refusal.NothingNew())
        .when(prune).then(new SecretEvent.SecretPruned(List.of(), List.of(3L)))
        .when(prune).thenRefused(new Refusal.NothingNew());
  }

  @Test
  void deletedVersionCanBePrunedExactlyAfterRetention() {
    Scenario scenario = given(WRITE, new SecretCommand.DeleteVersions(List.of(1L)));
    long due = scenario.state().logTime() + 30 * DAY;
    scenario.later(due - scenario.now()).when(new SecretCommand.PruneVersions(List.of(3L), List.of()))
        .then(new SecretEvent.SecretPruned(List.of(1L), List.of(3L)));
  }

  @Test
  void liveOrRecentlyDeletedVersionIsNotPruned() {
    given(WRITE, WRITE, new SecretCommand.DeleteVersions(List.of(1L)), new SecretCommand.UndeleteVersions(List.of(1L)),
        new SecretCommand.DeleteVersions(List.of(2L))).later(PruneDecider.HISTORY_PERIOD_NANOS)
        .when(new SecretCommand.PruneVersions(List.of(3L), List.of(4L))).thenRefused(new Refusal.NothingNew())
        .when(new SecretCommand.PruneVersions(List.of(3L, 4L), List.of())).thenRefused(new Refusal.NothingNew())
        .and(new SecretCommand.DeleteVersions(List.of(2L)))
        .when(new SecretCommand.PruneVersions(List.of(4L), List.of())).thenRefused(new Refusal.NothingNew());
  }

  @Test
  void pruneReferencingUnrelatedLogEntriesIsRejected() {
    given().when(new SecretCommand.PruneVersions(List.of(3L), List.of())).thenRefused(new Refusal.SecretUnknown());
    Scenario scenario = given(WRITE, new SecretCommand.DeleteVersions(List.of(1L)),
        new PolicyCommand.WritePolicy(OptionalLong.empty())).later(PruneDecider.HISTORY_PERIOD_NANOS);
    for (List<Long> entries : List.of(List.<Long>of(), List.of(3L, 3L), List.of(4L), List.of(5L), List.of(99L))) {
      scenario.when(new SecretCommand.PruneVersions(entries, List.of())).thenRefused(new Refusal.Malformed());
    }
  }

  @Test
  void importKeepsVersionNumberAndTimestamps() {
    Scenario scenario = given()
        .when(new SecretCommand.ImportSecret(3, 30, 10, 2)).then(new SecretEvent.SecretImported(2, 30, 10, List.of()))
        .when(new SecretCommand.ImportSecret(7, 70, 10, 5)).then(new SecretEvent.SecretImported(2, 70, 10, List.of()))
        .when(new SecretCommand.ImportSecret(8, 80, 10, 5)).then(new SecretEvent.SecretImported(2, 80, 10, List.of(3L)))
        .when(WRITE).then(new SecretEvent.SecretWritten(2, List.of(7L)));
    assertThat(scenario.outcome()).isInstanceOfSatisfying(Outcome.Accepted.class,
        accepted -> assertThat(accepted.versions()).containsExactly(9L));
  }

  @Test
  void oneProposalCanImportSeveralSecretVersions() {
    given().whenAll(new SecretCommand.ImportSecret(1, 10, 10, 3), new SecretCommand.ImportSecret(4, 40, 10, 3))
        .then(new SecretEvent.SecretImported(3, 10, 10, List.of()),
            new SecretEvent.SecretImported(3, 40, 10, List.of()));
    given().whenAll(WRITE, new SecretCommand.ImportSecret(4, 40, 10, 3)).thenRefused(new Refusal.VersionConflict(1));
  }

  @Test
  void importIsRejectedForOlderVersionOrLocallyWrittenSecret() {
    Command seventh = new SecretCommand.ImportSecret(7, 70, 10, 10);
    given(WRITE).when(seventh).thenRefused(new Refusal.VersionConflict(1));
    given(seventh).when(seventh).thenRefused(new Refusal.VersionConflict(7))
        .when(new SecretCommand.ImportSecret(6, 60, 10, 10)).thenRefused(new Refusal.VersionConflict(7))
        .and(new SecretCommand.DeleteVersions(List.of())).when(seventh).thenRefused(new Refusal.VersionConflict(7))
        .and(new SecretCommand.ImportSecret(8, 80, 10, 10), WRITE)
        .when(new SecretCommand.ImportSecret(20, 90, 10, 10)).thenRefused(new Refusal.VersionConflict(9));
  }

  @Test
  void importWithInvalidFieldsIsRejected() {
    for (Command none : List.of(new SecretCommand.ImportSecret(0, 1, 1, 10),
        new SecretCommand.ImportSecret(-1, 1, 1, 10),
        new SecretCommand.ImportSecret(1, 0, 1, 10), new SecretCommand.ImportSecret(1, 1, -1, 10),
        new SecretCommand.ImportSecret(1, 1, 1, 0), new SecretCommand.ImportSecret(1, 1, 1, 10_001))) {
      given().when(none).thenRefused(new Refusal.Malformed());
    }
  }

  // ---- any proposal

  @Test
  void proposalIsAcceptedOnlyWithinValidityWindow() {
    Scenario scenario = given();
    Proposal proposal = scenario.proposal(List.of(WRITE));
    scenario.later(6 * MINUTE).propose(proposal).thenRefused(new Refusal.Expired());
    Proposal early = scenario.proposal(List.of(WRITE));
    scenario.propose(new Proposal(0, early.actor(), early.request(), early.validUntil() + 6 * MINUTE,
        early.tenantAuthorization(), early.systemAuthorization(), 1, early.commands()))
        .thenRefused(new Refusal.TooEarly());
  }

  @Test
  void retryReturnsOriginalOutcome() {
    Scenario scenario = given();
    Proposal proposal = scenario.proposal(List.of(WRITE));
    scenario.propose(proposal).then(WRITTEN);
    long sequence = scenario.state().sequence();
    scenario.propose(proposal);
    assertThat(scenario.outcome()).isInstanceOfSatisfying(Outcome.Accepted.class, accepted -> {
      assertThat(accepted.duplicate()).isTrue();
      assertThat(accepted.sequence()).isEqualTo(sequence);
    });
    assertThat(scenario.state().sequence()).isEqualTo(sequence);
  }

  @Test
  void proposalWithMismatchedKeyVersionIsRejected() {
    Scenario scenario = given();
    Proposal proposal = scenario.proposal(List.of(new AuditEvent.AccessDenied("", 1, 5, 6)));
    Proposal.EncryptedCommand command = proposal.commands().getFirst();
    scenario.propose(new Proposal(0, proposal.actor(), proposal.request(), proposal.validUntil(),
        proposal.tenantAuthorization(), proposal.systemAuthorization(), 1,
        List.of(new Proposal.EncryptedCommand(command.command(), command.stream(), 2, command.scopes(),
            command.payloads()))))
        .thenRefused(new Refusal.Malformed());
  }

  // ---- log and node

  @Test
  void unparsableCheckpointIsRejected() {
    given().when(new LogEvent.Checkpointed("not a note")).thenRefused(new Refusal.CheckpointWrong());
  }

  @Test
  void nodeErasureProgressMayOnlyAdvanceOrResetToZero() {
    Scenario scenario = given(WRITE, new SecretCommand.DestroyVersions(List.of(1L)));
    scenario.when(new NodeEvent.NodeErased("nexus-1", 5)).thenRefused(new Refusal.NothingNew())
        .when(new NodeEvent.NodeErased("nexus-1", 0)).thenRefused(new Refusal.NothingNew())
        .when(new NodeEvent.NodeErased("nexus-1", 4)).then(new NodeEvent.NodeErased("nexus-1", 4))
        .when(new NodeEvent.NodeErased("nexus-1", 4)).thenRefused(new Refusal.NothingNew())
        .when(new NodeEvent.NodeErased("nexus-1", 3)).thenRefused(new Refusal.NothingNew())
        .when(new NodeEvent.NodeErased("nexus-2", 3)).then(new NodeEvent.NodeErased("nexus-2", 3))
        .when(new NodeEvent.NodeErased("nexus-1", 0)).then(new NodeEvent.NodeErased("nexus-1", 0))
        .when(new NodeEvent.NodeErased("nexus-1", 0)).thenRefused(new Refusal.NothingNew())
        .when(new NodeEvent.NodeErased("nexus-1", 4)).then(new NodeEvent.NodeErased("nexus-1", 4));
    Proposal own = scenario.proposal(List.of(new NodeEvent.NodeErased("nexus-1", 5)));
    scenario.propose(new Proposal(0, own.actor(), own.request(), 0, 0, 0, 1, List.of(new Proposal.EncryptedCommand(
        own.commands().getFirst().command(), new BlindedName(4, 4), 0, List.of(), List.of()))))
        .thenRefused(new Refusal.Malformed());
  }
}
