package io.spike.store;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.api.AuditTarget;
import io.spike.api.Backoff;
import io.spike.api.DerivedKey;
import io.spike.api.EscapedIds;
import io.spike.api.LoginResult;
import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.PendingPaths;
import io.spike.api.PublishedCredential;
import io.spike.api.RotationObservation;
import io.spike.api.RotationRule;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretType;
import io.spike.api.TransitPaths;
import io.spike.api.platform.Platform;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.entry.Event;
import io.spike.store.proposal.Command;

@AnalyzeClasses(packages = "io.spike.store", importOptions = ImportOption.DoNotIncludeTests.class)
class ArchitectureTest {

  @ArchTest
  static final ArchRule NOTHING_ELSE_IMPORTS_ROCKSDB = noClasses().that()
      .resideOutsideOfPackage("io.spike.store.rocks").should().dependOnClassesThat()
      .resideInAPackage("org.rocksdb..");

  @ArchTest
  static final ArchRule THE_STORE_KNOWS_NO_NETWORK = noClasses().should().dependOnClassesThat().resideInAnyPackage(
      "org.apache.ratis..", "org.eclipse.jetty..", "java.net.http..", "io.spiffe..", "io.grpc..", "io.spike.identity..",
      "io.spike.raft..", "io.spike.nexus..");

  @ArchTest
  static final ArchRule USES_NO_MESSAGES_OF_THE_API = noClasses().should().dependOnClassesThat(
      JavaClass.Predicates.resideInAPackage("io.spike.api..")
          .and(DescribedPredicate
              .not(JavaClass.Predicates.belongToAnyOf(Backoff.class, SecretAttributes.class, SecretType.class,
                  RotationRule.class, DerivedKey.class, PublishedCredential.class, PublishedCredential.State.class,
                  LoginResult.class, LoginResult.Outcome.class, RotationObservation.class, PendingPaths.class,
                  AuditTarget.class, Mount.class, MountType.class, TransitPaths.class, EscapedIds.class,
                  Platform.class))));

  @ArchTest
  static final ArchRule DECIDERS_AND_HEADS_KNOW_NO_CLOCK_AND_NO_CHANCE = noClasses().that().resideInAnyPackage(
      "io.spike.store.secret", "io.spike.store.tenant", "io.spike.store.cluster", "io.spike.store.log",
      "io.spike.store.entry", "io.spike.store.merkle", "io.spike.store.checkpoint", "io.spike.store.node",
      "io.spike.store.policy", "io.spike.store.audit", "io.spike.store.segment").should().dependOnClassesThat()
      .resideInAPackage("java.time..")
      .orShould().dependOnClassesThat().belongToAnyOf(Backoff.class, Platform.class)
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.util.Random")
      .orShould().dependOnClassesThat().haveFullyQualifiedName("java.security.SecureRandom")
      .orShould().callMethod(System.class, "currentTimeMillis").orShould().callMethod(System.class, "nanoTime");

  /** A record of an event or a command is a single one; its sealed type is what others may know. */
  @ArchTest
  static final ArchRule WHAT_IS_COMMON_TO_SUBJECTS_NAMES_NO_SINGLE_EVENT = noClasses().that().resideInAnyPackage(
      "io.spike.store.entry", "io.spike.store.proposal", "io.spike.store.codec", "io.spike.store.log").should()
      .dependOnClassesThat(DescribedPredicate.describe("are single events or commands",
          type -> type.isRecord() && (type.isAssignableTo(Event.class) || type.isAssignableTo(Command.class))
          // Nodes stop and compare where it is proposed, whatever becomes of it.
              && !type.isEquivalentTo(LogCommand.RecordStateRoot.class)));

  @ArchTest
  static final ArchRule NO_PACKAGE_CYCLES = slices().matching("io.spike.(**)").should().beFreeOfCycles();
}
