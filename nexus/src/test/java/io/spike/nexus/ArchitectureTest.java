package io.spike.nexus;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.originOwner;
import static com.tngtech.archunit.core.domain.JavaCall.Predicates.target;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.core.domain.properties.HasOwner.Predicates.With.owner;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.spike.api.wire.GoTime;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Call;
import io.spike.nexus.cluster.Membership;
import io.spike.nexus.freeze.MoveCancellation;
import io.spike.nexus.freeze.MoveStart;
import io.spike.nexus.http.Route;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.seal.ClusterSealer;
import io.spike.nexus.seal.KeyRotations;
import io.spike.nexus.seal.RecoveryShards;
import io.spike.nexus.seal.TenantHeldKeyService;
import io.spike.nexus.tenant.OperatorGrants;
import io.spike.nexus.tenant.TenantLifecycle;
import io.spike.nexus.upgrade.Upgrades;
import io.spike.store.EventStore;
import io.spike.store.index.AuditFilter;
import io.spike.store.log.LogState;
import io.spike.store.policy.Permission;
import java.time.Instant;
import javax.crypto.KeyAgreement;

/**
 * Ensures that every route of every API is authorized, audited and answered in the same way.
 *
 * <p>Services read and write only on behalf of a {@link Call}. Only the pipeline creates one, after it has authorized
 * the caller, and only the pipeline runs handlers, audits and maps failures. An API has no other access to the store or
 * to a socket.
 */
@AnalyzeClasses(packages = "io.spike.nexus", importOptions = ArchitectureTest.WithoutTests.class)
class ArchitectureTest {

  /** Excludes test classes, wherever the build puts them. */
  static final class WithoutTests implements ImportOption {
    @Override
    public boolean includes(Location location) {
      return !location.contains("test-classes");
    }
  }

  private static final String PIPELINE = "io.spike.nexus.http.Pipeline";
  private static final String APIS = "io.spike.nexus.api..";
  /** Probes are unauthenticated and report only the node's liveness and readiness. */
  private static final String PROBES = "io.spike.nexus.api.probe..";
  private static final String HTTP = "io.spike.nexus.http..";
  private static final String CODECS = "io.spike.api.wire..";
  private static final String JETTY = "org.eclipse.jetty..";

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_RUNS_ROUTE_HANDLERS = noClasses().that()
      .doNotHaveFullyQualifiedName(PIPELINE)
      .and().doNotBelongToAnyOf(Route.class)
      .should().callMethod(Route.Handler.class, "handle", Call.class, Object.class)
      .orShould().callMethod(Route.class, "handler");

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_CREATES_AUTHORIZED_CALL_CONTEXTS = noClasses().that()
      .doNotHaveFullyQualifiedName(PIPELINE)
      .should().callConstructorWhere(target(owner(type(Call.class))).and(not(originOwner(type(Call.class)))))
      .orShould().callConstructor(Permissions.class, Authorizer.class, Access.class, String.class);

  @ArchTest
  static final ArchRule ONLY_PERMISSIONS_CLASS_CALLS_AUTHORIZER = noClasses().that()
      .doNotBelongToAnyOf(Permissions.class)
      .should().callMethod(Authorizer.class, "authorize", Access.class, LogState.class);

  @ArchTest
  static final ArchRule REPORTS_DECIDE_ONLY_THROUGH_ACCESS_EVALUATOR = noClasses().that()
      .doNotBelongToAnyOf(Authorizer.class, Permissions.class)
      .and().doNotHaveFullyQualifiedName("io.spike.nexus.inspect.access.AccessEvaluator")
      .should().callMethod(Authorizer.class, "authorize", Access.class)
      .orShould().callMethod(Authorizer.class, "authorizeWith", Permission.class, Access.class);

  @ArchTest
  static final ArchRule REPORTS_USE_NAMED_FILTERS = noClasses().should()
      .callConstructorWhere(target(owner(type(AuditFilter.class))));

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_AUDITS_REQUESTS = noClasses().that().doNotHaveFullyQualifiedName(PIPELINE)
      .should().callMethod(Audit.class, "denied", DeniedException.class, String.class, Instant.class)
      .orShould().callMethod(Audit.class, "allowed", Access.class, String.class)
      .orShould().callMethod(Audit.class, "recordAccess", AccessEvent.class);

  /** Such a call gets no access record, so only classes that hold an accepted log entry for it may mark it. */
  @ArchTest
  static final ArchRule ONLY_EVENT_LOG_WRITERS_MARK_REQUESTS_AS_AUDITED = noClasses().that()
      .doNotBelongToAnyOf(LogWriter.class, RecordUpdater.class, ClusterSealer.class, RecoveryShards.class,
          KeyRotations.class,
          TenantHeldKeyService.class, TenantLifecycle.class, OperatorGrants.class, Membership.class, Upgrades.class,
          MoveStart.class, MoveCancellation.class)
      .and().doNotHaveFullyQualifiedName("io.spike.nexus.secret.WriteExecutor")
      .should().callMethod(AuditDetails.class, "setRecordedByEntry");

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_MAPS_EXCEPTIONS_TO_ERRORS = noClasses().that()
      .doNotHaveFullyQualifiedName(PIPELINE)
      .and().doNotHaveFullyQualifiedName("io.spike.nexus.http.CallErrors")
      .should().dependOnClassesThat().haveFullyQualifiedName("io.spike.nexus.http.CallErrors");

  @ArchTest
  static final ArchRule APIS_DO_NOT_BYPASS_THE_SERVICES = noClasses().that().resideInAPackage(APIS)
      .and().resideOutsideOfPackage(PROBES)
      .should().dependOnClassesThat().belongToAnyOf(EventStore.class, LogReader.class, LogWriter.class)
      .orShould().dependOnClassesThat().resideInAnyPackage(JETTY, "io.spike.raft..");

  @ArchTest
  static final ArchRule ONLY_HTTP_AND_HEALTH_PROBE_PACKAGES_USE_JETTY = noClasses().that()
      .resideOutsideOfPackages(HTTP, PROBES)
      .should().dependOnClassesThat().resideInAPackage(JETTY);

  @ArchTest
  static final ArchRule SERVICES_DO_NOT_DEPEND_ON_APIS = noClasses().that()
      .resideInAnyPackage("io.spike.nexus.secret..", "io.spike.nexus.policy..", "io.spike.nexus.cipher..",
          "io.spike.nexus.tenant..", "io.spike.nexus.move..", "io.spike.nexus.inspect..", "io.spike.nexus.proof..",
          "io.spike.nexus.cluster..", "io.spike.nexus.token..", "io.spike.nexus.watch..",
          "io.spike.nexus.backup..", "io.spike.nexus.mount..", "io.spike.nexus.transit..", "io.spike.nexus.freeze..",
          "io.spike.nexus.seal..", "io.spike.nexus.log..", "io.spike.nexus.call..", "io.spike.nexus.access..")
      .should().dependOnClassesThat().resideInAnyPackage(APIS, HTTP)
      .orShould().dependOnClassesThat(resideInAPackage(CODECS).and(not(type(GoTime.class))));

  @ArchTest
  static final ArchRule JWT_ISSUER_PACKAGE_DOES_NOT_DEPEND_ON_APIS = noClasses().that()
      .resideInAPackage("io.spike.nexus.issuer..")
      .should().dependOnClassesThat().resideInAnyPackage(APIS, HTTP);

  /** BoringSSL comes in Ratis' jar of third-party libraries. */
  @ArchTest
  static final ArchRule SERVER_DOES_NOT_USE_RATIS_ROCKSDB_OR_SPIFFE_LIBRARY_DIRECTLY = noClasses().that()
      .doNotHaveSimpleName("BoringSsl").should()
      .dependOnClassesThat()
      .resideInAnyPackage("org.apache.ratis..", "org.rocksdb..", "io.spiffe..", "io.grpc..", "com.google.protobuf..")
      .orShould().dependOnClassesThat(
          resideInAPackage("io.spike.raft.*..").and(not(resideInAPackage("io.spike.raft.model"))));

  /** Its P-256 arithmetic is unfit for long-term private keys, and also serves the JDK's ECDH (ADR-0082). */
  @ArchTest
  static final ArchRule ONLY_TLS_HANDSHAKES_USE_BOUNCY_CASTLE = noClasses().that()
      .resideOutsideOfPackage("io.spike.nexus.tls").should().dependOnClassesThat()
      .resideInAPackage("org.bouncycastle..").orShould().dependOnClassesThat().belongToAnyOf(KeyAgreement.class);

  /** A node without a bucket target then does not load the SDK. */
  @ArchTest
  static final ArchRule ONLY_S3_BACKUP_CLASSES_USE_AWS_SDK = noClasses().that()
      .haveNameNotMatching("io\\.spike\\.nexus\\.backup\\.Bucket.*").should().dependOnClassesThat()
      .resideInAPackage("software.amazon..");

  @ArchTest
  static final ArchRule PACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.nexus.(*)..").should()
      .beFreeOfCycles();

  @ArchTest
  static final ArchRule REPORT_PACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.nexus.inspect.(*)..").should()
      .beFreeOfCycles();
}
