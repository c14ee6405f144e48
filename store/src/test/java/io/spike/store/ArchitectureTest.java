package io.spike.store;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Objects.requireNonNull;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import io.spike.api.Backoff;
import io.spike.api.DerivedKey;
import io.spike.api.LoginResult;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.PublishedCredential;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.access.EscapedIds;
import io.spike.api.audit.AuditTarget;
import io.spike.api.platform.Platform;
import io.spike.api.secret.PendingPaths;
import io.spike.api.secret.TransitPaths;
import io.spike.api.text.GoDuration;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.entry.Event;
import io.spike.store.proposal.Command;
import java.nio.file.Path;
import java.time.Clock;
import java.time.InstantSource;
import java.util.Calendar;
import java.util.Date;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

@AnalyzeClasses(locations = ArchitectureTest.ThisModule.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class ThisModule implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Set.of(Location.of(Path.of("target/classes")));
    }
  }

  /** The exceptions are value types and helpers that the store shares with clients, not requests or responses. */
  @ArchTest
  static final ArchRule USES_NO_MESSAGES_OF_THE_API = noClasses().should().dependOnClassesThat(
      JavaClass.Predicates.resideInAPackage("io.spike.api..")
          .and(DescribedPredicate
              .not(JavaClass.Predicates.belongToAnyOf(Backoff.class, SecretAttributes.class, SecretType.class,
                  RotationRule.class, DerivedKey.class, PublishedCredential.class, PublishedCredential.State.class,
                  LoginResult.class, LoginResult.Outcome.class, RotationObservation.class, PendingPaths.class,
                  AuditTarget.class, Mount.class, MountType.class, TransitPaths.class, EscapedIds.class,
                  GoDuration.class, Platform.class))));

  /** Applying an entry must give the same result on every node (invariant 3). */
  @ArchTest
  static final ArchRule NO_CLOCK_IS_READ = noClassesExcept(
      // These time their own reads, which change no state.
      "index.AuditIndex", "index.MergedScan", "scrub.Throttle",
      // An offline restore has no leader, so this class gives its proposals their time.
      "restore.LocalWriter")
      .should().accessTargetWhere(member("java.lang.System.(currentTimeMillis|nanoTime)|java.time.*\\.now"))
      .orShould().dependOnClassesThat().belongToAnyOf(Clock.class, InstantSource.class, Date.class, Calendar.class);

  @ArchTest
  static final ArchRule RANDOMNESS_HAS_ONE_SOURCE = noClassesExcept("crypto.Crypto", "crypto.SecretBytes",
      // This class draws the request IDs of its proposals.
      "restore.LocalWriter")
      .should().dependOnClassesThat().haveNameMatching("java\\..*Random.*")
      .orShould().accessTargetWhere(member("java\\..*\\.(random|randomUUID|shuffle)"));

  @ArchTest
  static final ArchRule APPLYING_DRAWS_NO_RANDOM_BYTES = noClassesExcept(
      // These draw keys, salts and request IDs for a proposal, before Raft orders it.
      "audit.AccessFrame", "cluster.ClusterProposals", "compaction.Packer", "compaction.SegmentWriter",
      "proposal.ControlProposalBuilder", "proposal.Mutation", "tenant.TenantMutation", "transit.TransitKey",
      // A token key that does not decrypt gets a substitute, in memory only.
      "projection.KeyRing",
      // The ID of a backup is no part of the state.
      "backup.BackupFile")
      // Encryption needs nonces.
      .and().resideOutsideOfPackage("io.spike.store.crypto")
      .should().accessTargetWhere(member("io.spike.store.crypto.\\w+.random\\w*"));

  /** Deciders and heads use the entry's time, as a number. The exceptions still may not read a clock. */
  @ArchTest
  static final ArchRule DECIDERS_AND_HEADS_USE_NO_TIME_OR_PLATFORM_TYPES = noClassesExcept(
      // These hold the content of encrypted records, which no decider can read.
      "policy.PolicyPeriod", "metadata.AttributesFormat", "metadata.GroupMembership", "metadata.MetadataFields",
      "metadata.RoleStatus",
      "metadata.SecretIdCreation", "metadata.StoredLoginTest", "metadata.StoredRotation", "metadata.StoredSecretId",
      // This class only converts constants to nanoseconds.
      "metadata.EntryLifetime",
      // These run on one node, which proposes their results.
      "Backups", "CompromisedKeys", "ExpiredRecords", "UndoneKeyChanges", "compaction.CheckpointSchedule",
      "compaction.Expirer",
      "compaction.Packer", "compaction.TemporaryEntryRemover", "restore.LocalWriter",
      // Projections and locked memory are local to a node.
      "index.AuditIndex", "projection.KeyRing", "projection.MetadataUsage", "projection.ProjectionFeed",
      "crypto.LockedMemory")
      .should().dependOnClassesThat().resideInAPackage("java.time..")
      .orShould().dependOnClassesThat().belongToAnyOf(Backoff.class, Platform.class);

  /** A record of an event or a command is a single one; its sealed type is what others may know. */
  @ArchTest
  static final ArchRule WHAT_IS_COMMON_TO_SUBJECTS_NAMES_NO_SINGLE_EVENT = noClasses().that().resideOutsideOfPackages(
      // The subjects declare the events and commands.
      "io.spike.store.audit", "io.spike.store.checkpoint", "io.spike.store.cluster", "io.spike.store.issuer",
      "io.spike.store.metadata", "io.spike.store.node", "io.spike.store.policy", "io.spike.store.scope",
      "io.spike.store.secret", "io.spike.store.segment", "io.spike.store.tenant",
      // These packages propose particular commands, or derive state from particular events.
      "io.spike.store", "io.spike.store.compaction", "io.spike.store.history", "io.spike.store.index",
      "io.spike.store.move", "io.spike.store.projection", "io.spike.store.restore").should()
      .dependOnClassesThat(DescribedPredicate.describe("are single events or commands",
          type -> type.isRecord() && (type.isAssignableTo(Event.class) || type.isAssignableTo(Command.class))
          // Nodes stop and compare where it is proposed, whatever becomes of it.
              && !type.isEquivalentTo(LogCommand.RecordStateRoot.class)));

  @ArchTest
  static final ArchRule NO_PACKAGE_CYCLES = slices().matching("io.spike.(**)").should().beFreeOfCycles();

  /** Takes names, because many of the classes are not public. */
  private static GivenClassesConjunction noClassesExcept(String... names) {
    return noClasses().that().doNotBelongToAnyOf(Stream.of(names)
        .map(name -> requireNonNull(Class.forName(Event.class.getModule(), "io.spike.store." + name), name))
        .toArray(Class<?>[]::new));
  }

  /** Matches calls and method references by the class and name of their target. */
  private static DescribedPredicate<JavaAccess<?>> member(String regex) {
    Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
    return DescribedPredicate.describe("the target matches " + regex,
        access -> matches.test(access.getTargetOwner().getName() + "." + access.getName()));
  }
}
