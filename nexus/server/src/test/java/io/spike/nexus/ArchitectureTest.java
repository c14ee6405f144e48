package io.spike.nexus;

import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.originOwner;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.type;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.Formatters;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.importer.Location;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.junit.LocationProvider;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.syntax.elements.GivenClassesConjunction;
import io.spike.api.wire.GoTime;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Permissions;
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
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.KeyAgreement;
import org.junit.platform.commons.support.ReflectionSupport;

/**
 * Ensures that every route of every API is authorized, audited and answered in the same way.
 *
 * <p>Services read and write only on behalf of a {@link Call}. Only the pipeline creates one, after it has authorized
 * the caller, and only the pipeline runs handlers, audits and maps failures. An API has no other access to the store or
 * to a socket.
 */
@AnalyzeClasses(locations = ArchitectureTest.Modules.class)
class ArchitectureTest {

  /** Selecting by package would search every jar on the class path. */
  static final class Modules implements LocationProvider {
    @Override
    public Set<Location> get(Class<?> test) {
      return Stream.of("backup", "authorization", "audit", "identity", "secrets", "cluster", "keys", "investigation",
          "server")
          .map(module -> Location.of(Path.of("..", module, "target/classes"))).collect(Collectors.toSet());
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
      .should().accessTargetWhere(method(Route.Handler.class, "handle", Call.class, Object.class))
      .orShould().accessTargetWhere(method(Route.class, "handler"));

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_CREATES_AUTHORIZED_CALL_CONTEXTS = noClasses().that()
      .doNotHaveFullyQualifiedName(PIPELINE)
      .should().accessTargetWhere(constructor(Call.class).and(not(originOwner(type(Call.class)))))
      .orShould().accessTargetWhere(constructor(Permissions.class).and(not(originOwner(type(Permissions.class)))));

  @ArchTest
  static final ArchRule ONLY_PERMISSIONS_CLASS_CALLS_AUTHORIZER = noClasses().that()
      .doNotBelongToAnyOf(Permissions.class)
      .should().accessTargetWhere(method(Authorizer.class, "authorize", Access.class, LogState.class));

  @ArchTest
  static final ArchRule REPORTS_DECIDE_ONLY_THROUGH_ACCESS_EVALUATOR = noClasses().that()
      .doNotBelongToAnyOf(Authorizer.class, Permissions.class)
      .and().doNotHaveFullyQualifiedName("io.spike.nexus.inspect.access.AccessEvaluator")
      .should().accessTargetWhere(method(Authorizer.class, "authorize", Access.class))
      .orShould().accessTargetWhere(method(Authorizer.class, "authorizeWith", Permission.class, Access.class));

  @ArchTest
  static final ArchRule REPORTS_USE_NAMED_FILTERS = noClasses().should()
      .accessTargetWhere(constructor(AuditFilter.class));

  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_AUDITS_REQUESTS = noClasses().that().doNotHaveFullyQualifiedName(PIPELINE)
      .should().accessTargetWhere(method(Audit.class, "denied", DeniedException.class, String.class, Instant.class))
      .orShould().accessTargetWhere(method(Audit.class, "allowed", Access.class, String.class))
      .orShould().accessTargetWhere(method(Audit.class, "recordAccess", List.class));

  /** Such a call gets no access record, so only classes that hold an accepted log entry for it may mark it. */
  @ArchTest
  static final ArchRule ONLY_EVENT_LOG_WRITERS_MARK_REQUESTS_AS_AUDITED = noClasses().that()
      .doNotBelongToAnyOf(LogWriter.class, RecordUpdater.class, ClusterSealer.class, RecoveryShards.class,
          KeyRotations.class, load("seal.KeeperCountChange"),
          TenantHeldKeyService.class, TenantLifecycle.class, OperatorGrants.class, Membership.class, Upgrades.class,
          MoveStart.class, MoveCancellation.class)
      .and().doNotHaveFullyQualifiedName("io.spike.nexus.secret.WriteExecutor")
      .should().accessTargetWhere(method(AuditDetails.class, "setRecordedByEntry"));

  /** The router looks up the route before the pipeline runs, and that can fail too. */
  @ArchTest
  static final ArchRule ONLY_REQUEST_PIPELINE_MAPS_EXCEPTIONS_TO_ERRORS = noClasses().that()
      .doNotHaveFullyQualifiedName(PIPELINE).and().doNotBelongToAnyOf(load("http.Failures"), load("http.Router"))
      .should().dependOnClassesThat().belongToAnyOf(load("http.Failures"));

  @ArchTest
  static final ArchRule APIS_DO_NOT_BYPASS_THE_SERVICES = noClasses().that().resideInAPackage(APIS)
      .and().resideOutsideOfPackage(PROBES)
      .should().dependOnClassesThat().belongToAnyOf(EventStore.class, LogReader.class, LogWriter.class)
      .orShould().dependOnClassesThat().resideInAnyPackage(JETTY, "io.spike.raft..");

  @ArchTest
  static final ArchRule ONLY_HTTP_AND_HEALTH_PROBE_PACKAGES_USE_JETTY = noClasses().that()
      .resideOutsideOfPackages(HTTP, PROBES)
      .should().dependOnClassesThat().resideInAPackage(JETTY);

  /** The exceptions take a caller's credentials from the request. */
  @ArchTest
  static final ArchRule SERVICES_DO_NOT_DEPEND_ON_HTTP = noServices().and()
      .doNotBelongToAnyOf(load("auth.AuthenticatorChain"), load("auth.Logins"), load("auth.LoopbackLogins"))
      .should().dependOnClassesThat().resideInAPackage(HTTP);

  /** Issuers, compared values, the data in an incident's report and the Keepers' reports are JSON, and {@link GoTime} only formats times. */
  @ArchTest
  static final ArchRule SERVICES_DO_NOT_DEPEND_ON_CODECS = noServices().and()
      .doNotBelongToAnyOf(load("issuer.IssuerRegistry"), load("issuer.StoredIssuer"), load("incident.ReportPage"),
          load("seal.ServerSurvey"))
      .and().resideOutsideOfPackage("io.spike.nexus.copy")
      .should().dependOnClassesThat(resideInAPackage(CODECS).and(not(type(GoTime.class))));

  /**
   * Its P-256 arithmetic is unfit for long-term private keys, and also serves the JDK's ECDH.
   * Encryption to a holder uses only public and single-use keys.
   */
  @ArchTest
  static final ArchRule ONLY_TLS_HANDSHAKES_AND_OPEN_PGP_USE_BOUNCY_CASTLE = noClasses().that()
      .doNotBelongToAnyOf(load("backup.OpenPgpKeys"), load("backup.OpenPgpMessages"),
          load("backup.Curve448Encryption"), load("backup.MixedVersionBinding"))
      .and()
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

  /** The rule above joins each package with its subpackages, and omits the root package. */
  @ArchTest
  static final ArchRule SUBPACKAGES_HAVE_NO_CYCLES = slices().matching("io.spike.(**)").should().beFreeOfCycles();

  /** Every class counts as a service, except the APIs and the classes that connect them to the services. */
  private static GivenClassesConjunction noServices() {
    return noClasses().that().resideOutsideOfPackages(APIS, HTTP, "io.spike.nexus.feature")
        .and().doNotBelongToAnyOf(NexusMain.class, NexusNode.class, Startup.class, StoragePhase.class,
            ServicePhase.class,
            StatusPhase.class, MetricsPhase.class, ListenerPhase.class, ListenerTls.class);
  }

  /** Loads a class that need not be public. Fails after a rename, which would otherwise disable the rule. */
  private static Class<?> load(String name) {
    return requireNonNull(Class.forName(NexusNode.class.getModule(), "io.spike.nexus." + name), name);
  }

  /** Matches calls and method references. Fails if the method no longer exists. */
  private static DescribedPredicate<JavaAccess<?>> method(Class<?> owner, String name, Class<?>... parameters) {
    String fullName = Formatters.formatMethod(owner.getName(), name, Formatters.formatNamesOf(parameters));
    assertThat(ReflectionSupport.findMethod(owner, name, parameters)).as(fullName).isPresent();
    return DescribedPredicate.describe("the target is " + fullName,
        access -> access.getName().equals(name) && access.getTarget().getFullName().equals(fullName));
  }

  private static DescribedPredicate<JavaAccess<?>> constructor(Class<?> owner) {
    return DescribedPredicate.describe("the target is a constructor of " + owner.getName(),
        access -> access.getName().equals("<init>") && access.getTargetOwner().isEquivalentTo(owner));
  }
}
