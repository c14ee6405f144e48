package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.ScanProgress;
import io.spike.api.wire.ValuesJson;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Principal;
import io.spike.nexus.call.Call;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.exposure.ExposedValues;
import io.spike.nexus.inspect.exposure.ExposedValues.Copy;
import io.spike.nexus.inspect.exposure.ExposedValues.State;
import io.spike.nexus.inspect.exposure.ExposedValues.Status;
import io.spike.nexus.inspect.exposure.ExposureReports;
import io.spike.nexus.inspect.exposure.ValueSplitter;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.issuer.RoleDirectory;
import io.spike.nexus.journal.JournalDrain.ClosedCounts;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretBindingLookup;
import io.spike.store.EventStore;
import io.spike.store.index.AuditIndex;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

@ExtendWith(SharedCluster.class)
@Tag("slow")
class ExposedValuesIT {

  private final TestCluster cluster;
  private final NexusNode node;
  private final EventStore store;
  private final AuditIndex index;
  private final String password = UUID.randomUUID().toString();
  private final String leaked = "{'password':'" + password + "'}";

  ExposedValuesIT(TestCluster cluster, @TempDir Path directory) throws Exception {
    this.cluster = cluster;
    this.node = cluster.node(0);
    this.store = node.store();
    this.index = store.auditIndex(directory);
  }

  @AfterEach
  void closeIndex() {
    index.close();
  }

  private ExposedValues scanAsPilot(ExposureTenant tenant) throws Exception {
    return scan(tenant, AuditCaller.SCOPED + tenant.name(), _ -> false);
  }

  private ExposedValues scanAsAuditor(ExposureTenant tenant) throws Exception {
    return scan(tenant, AuditCaller.SCOPED + tenant.name() + "/role/auditor", _ -> false);
  }

  private ExposedValues scan(ExposureTenant tenant, String caller, Predicate<String> disregardsMarks) throws Exception {
    return scan(reports(ValuesJson::forEachScalar), tenant, caller, disregardsMarks);
  }

  private ExposureReports reports(ValueSplitter splitter) {
    LogReader reader = new LogReader(store, node.raft()::confirmRead, Instant::now);
    MetadataReader metadata = new MetadataReader(store, Instant::now);
    IssuerRegistry issuers = new IssuerRegistry(store, cluster.roles, Instant::now);
    LogWriter writer = new LogWriter(store, node.raft()::submit, Instant::now);
    AccessRules rules = new AccessRules(store,
        new Authorizer(cluster.roles, store.policies()::findAllowingPolicy, store.tenants()::number),
        new KnownCallers(issuers, new GroupDirectory(store, writer, issuers),
            new RoleDirectory(store, writer, issuers, Instant::now, "spiffe://spike.ist/spike/nexus"),
            new AccountDirectory(store, writer, issuers), cluster.roles,
            Instant::now),
        new SecretBindingLookup(store, metadata));
    return new ExposureReports(new AuditTrail(store, index, reader, List::of, () -> ClosedCounts.NONE), rules, metadata,
        splitter);
  }

  private Call callOf(String caller) throws Exception {
    return new KvCaller(cluster, node, node.raft()::submit, () -> {}).call(caller, Operation.AUDIT_QUERY, "");
  }

  private ExposedValues scan(ExposureReports reports, ExposureTenant tenant, String caller,
      Predicate<String> disregardsMarks) throws Exception {
    LogReader reader = new LogReader(store, node.raft()::confirmRead, Instant::now);
    Call call = callOf(caller);
    return reader.read(call, view -> {
      if (index.position() < view.state().sequence()) {
        index.apply(store.log().readEntries(index.position() + 1, view.state().sequence(), Integer.MAX_VALUE));
      }
      return reports.values(call.principal(), view, index.newReader(), number(tenant),
          (path, _) -> disregardsMarks.test(path));
    }).value();
  }

  private int number(ExposureTenant tenant) {
    return store.tenants().number(tenant.name()).orElseThrow();
  }

  /** Returns the entry of the new version. */
  private long put(ExposureTenant tenant, String secret, String values) throws Exception {
    tenant.put(secret, values);
    tenant.read(tenant.pilot(), secret);
    return store.secrets().find(number(tenant), secret).flatMap(found -> found.live(0)).orElseThrow().sequence();
  }

  @Test
  void statusFollowsValueUntilItIsReplaced() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-status");
    long entry = put(tenant, "db", leaked);
    assertThat(scanAsPilot(tenant).statusOf(entry)).isEqualTo(new Status(State.SERVED, 1, List.of()));

    put(tenant, "db", "{'renamed':'" + password + "'}");
    assertThat(scanAsPilot(tenant).statusOf(entry)).isEqualTo(new Status(State.SERVED, 2, List.of("renamed")));

    put(tenant, "db", "{'password':'rotated'}");
    assertThat(scanAsPilot(tenant).statusOf(entry).state()).isEqualTo(State.REPLACED);

    tenant.destroy("db");
    assertThat(scanAsPilot(tenant).statusOf(entry).state()).isEqualTo(State.UNKNOWN);
    assertThat(scanAsPilot(tenant).sensitiveKeys(entry)).isEmpty();
  }

  @Test
  void copyIsServedUntilItIsReplaced() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-copy");
    long source = put(tenant, "db", leaked);
    long copy = put(tenant, "copy", leaked);
    ExposedValues values = scanAsPilot(tenant);
    assertThat(values.copiesOf(source)).containsExactly(new Copy(tenant.path("copy"), copy, false));
    assertThat(values.statusOfCopy(source, copy)).isEqualTo(new Status(State.SERVED, 1, List.of("password")));
    assertThat(values.gaps()).isEmpty();

    tenant.destroy("db");
    assertThat(scanAsPilot(tenant).statusOfCopy(source, copy).state()).isEqualTo(State.SERVED);
    put(tenant, "copy", "{'password':'rotated'}");
    assertThat(scanAsPilot(tenant).statusOfCopy(source, copy).state()).isEqualTo(State.REPLACED);
  }

  @Test
  void scanShowsProgressOnlyToItsTenant() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-progress");
    long source = put(tenant, "db", leaked);
    long copy = put(tenant, "copy", leaked);
    String pilot = AuditCaller.SCOPED + tenant.name();
    Principal viewer = callOf(pilot).principal();
    List<Principal> others = List.of(Principal.of(cluster.roles, SpiffeId.parse(viewer + "/team")),
        callOf(AuditCaller.SCOPED + ExposureTenant.create(cluster, "scan-neighbor").name()).principal());
    CompletableFuture<ExposureReports> reports = new CompletableFuture<>();
    Set<ScanProgress> shown = ConcurrentHashMap.newKeySet();
    reports.complete(reports((json, each) -> {
      Optional.ofNullable(reports.join().valueProgress(viewer)).ifPresent(shown::add);
      others.forEach(other -> assertThat(reports.join().valueProgress(other)).isNull());
      ValuesJson.forEachScalar(json, each);
    }));

    assertThat(scan(reports.join(), tenant, pilot, _ -> false).copiesOf(source)).extracting(Copy::entry)
        .containsExactly(copy);
    assertThat(shown).extracting(ScanProgress::total)
        .containsOnly((long) store.secrets().paths(tenant.path(""), store.state()).size());
    assertThat(reports.join().valueProgress(viewer)).isNull();
  }

  @Test
  void destinationOfMoveIsAssumedCopy() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-move");
    long source = put(tenant, "old", leaked);
    tenant.move("old", "new", leaked);
    tenant.destroy("old");
    ExposedValues values = scanAsPilot(tenant);
    assertThat(values.copiesOf(source)).singleElement()
        .matches(copy -> copy.isAssumed() && copy.path().equals(tenant.path("new")));
    assertThat(values.gaps()).isEmpty();
  }

  @Test
  void marksCountUnlessDisregarded() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-marks");
    long entry = put(tenant, "db", "{'password':'" + password + "','salt':'k3Jx9QmZ2pLw7RtB'}");
    assertThat(tenant.mark(tenant.pilot(), "db", "salt", false)).isEqualTo(200);
    assertThat(scanAsPilot(tenant).sensitiveKeys(entry)).contains(Set.of("password"));
    assertThat(scan(tenant, TestCluster.SUPERUSER, tenant.path("db")::equals).sensitiveKeys(entry))
        .contains(Set.of("password", "salt"));

    assertThat(tenant.markAll(tenant.pilot(), "password", false)).isEqualTo(200);
    assertThat(scan(tenant, TestCluster.SUPERUSER, tenant.path("db")::equals).sensitiveKeys(entry))
        .contains(Set.of("salt"));
    assertThat(scan(tenant, TestCluster.SUPERUSER, tenant.path("")::equals).sensitiveKeys(entry))
        .contains(Set.of("password"));

    List<String> credentials = new ArrayList<>();
    scanAsPilot(tenant).forEachCredential(entry, credentials::add);
    assertThat(credentials).contains(password, "k3Jx9QmZ2pLw7RtB");
  }

  @Test
  void credentialInsideTextIsFollowedAndSettingsAreCounted() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-text");
    long source = put(tenant, "app", "{'url':'postgres://shop:" + password + "@db/shop','port':'5432'}");
    long copy = put(tenant, "db", "{'password':'" + password + "','port':'5432'}");
    put(tenant, "other", "{'port':'5432'}");
    ExposedValues values = scanAsPilot(tenant);
    assertThat(values.copiesOf(source)).containsExactly(new Copy(tenant.path("db"), copy, false));
    assertThat(values.statusOfCopy(source, copy)).isEqualTo(new Status(State.SERVED, 1, List.of("password")));
    assertThat(values.settingMatches()).isEqualTo(1);
    assertThat(values.sensitiveKeys(source)).contains(Set.of("url"));
    List<String> credentials = new ArrayList<>();
    values.forEachCredential(source, credentials::add);
    assertThat(credentials).contains(password);

    ExposedValues audited = scanAsAuditor(tenant);
    assertThat(audited.copiesOf(source)).isEmpty();
    assertThat(audited.statusOfCopy(source, copy).state()).isEqualTo(State.REPLACED);
    assertThat(audited.gaps()).extracting(AuditGap::reason).containsExactly(AuditGap.TEXT_NOT_SEARCHED);

    put(tenant, "db", "{'password':'rotated','port':'5432'}");
    assertThat(scanAsPilot(tenant).statusOfCopy(source, copy).state()).isEqualTo(State.REPLACED);
  }

  @Test
  void writerOfCopyCannotTestGuess() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-guess");
    long source = put(tenant, "db", "{'password':'" + password + "','pin':'4711'}");
    long copy = put(tenant, "copy", leaked);
    tenant.grant("spy", "copy");
    tenant.workload("spy").put(tenant.path("copy"), "{'pin':'4711'}");
    tenant.read(tenant.pilot(), "copy");
    assertThat(scanAsPilot(tenant).statusOfCopy(source, copy).state()).isEqualTo(State.SERVED);
    ExposedValues audited = scanAsAuditor(tenant);
    assertThat(audited.statusOfCopy(source, copy).state()).isEqualTo(State.REPLACED);
    assertThat(audited.gaps()).extracting(AuditGap::reason).contains(AuditGap.VALUES_NOT_COMPARED);
  }

  @Test
  void auditorMayNotRead() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "scan-auditor");
    put(tenant, "db", leaked);
    assertThat(scanAsPilot(tenant).mayRead(tenant.path("db"))).isTrue();
    assertThat(scanAsAuditor(tenant).mayRead(tenant.path("db"))).isFalse();
  }
}
