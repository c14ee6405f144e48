package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import io.prometheus.metrics.model.snapshots.GaugeSnapshot.GaugeDataPointSnapshot;
import io.spike.api.AuditRecord;
import io.spike.api.Change;
import io.spike.api.SearchSecretsResponse;
import io.spike.api.SecretInfo;
import io.spike.api.TenantRestoreAnswer;
import io.spike.api.WhoCanAnswer;
import io.spike.api.WhyAnswer;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.WorkloadBinding;
import io.spike.nexus.metrics.ExpiryMetrics;
import io.spike.nexus.secret.ExpirationScanner;
import io.spike.nexus.secret.MetadataReader;
import io.spike.store.EventStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Types, workload bindings and validity periods hold on every API. Requests go to a follower. JSON is written with single quotes. */
@ExtendWith(SharedCluster.class)
class TypedSecretsIT {

  private static final AtomicInteger NEXT = new AtomicInteger();
  private static final String MESSAGE = "X-Spike-Message";
  private static final String POSITION = "X-Spike-Position";
  private static final String VALUE = "{'value':'s3cret'}";
  private static final String RAW = "{'type':'raw'}";

  private final String tenant = "typed-" + NEXT.incrementAndGet();
  private final String folder = "tenants/" + tenant + "/clusters/prod/namespaces/web/secrets/";
  private final String path = folder + "db";
  private final String shopId = workload("shop");
  private final String boundToShop = "{'type':'workload','spiffeId':'" + shopId + "'}";
  private TestCluster cluster;
  private RawHttps admin;

  @BeforeEach
  void cluster(TestCluster shared) {
    cluster = shared;
    admin = client(TestCluster.SUPERUSER);
  }

  private String workload(String name) {
    return "spiffe://spike.ist/tenant/" + tenant + "/workload/" + name;
  }

  private RawHttps client(String id) {
    return cluster.client(cluster.follower(), id);
  }

  private RawHttps granted(String name, String permissions) throws IOException {
    ok(post(admin, PolicyEndpoints.PUT_POLICY,
        "{'name':'" + tenant + "-" + name + "','spiffeidPattern':'^" + workload(name)
            + "$','pathPattern':'^tenants/" + tenant + "/.*$','permissions':[" + permissions + "]}"));
    return client(workload(name));
  }

  private static Response post(RawHttps client, Endpoint<?, ?> endpoint, String body, String... headers)
      throws IOException {
    return client.post(endpoint.target(), body.replace('\'', '"'), headers);
  }

  private static <R> R call(RawHttps client, Endpoint<?, R> endpoint, String body, String... headers) throws Exception {
    return endpoint.responseCodec().decode(ok(post(client, endpoint, body, headers)).bytes());
  }

  private static Response ok(Response response) {
    assertThat(response.status()).as("%s %s", response.header(MESSAGE), response.body()).isIn(200, 204);
    return response;
  }

  private static Response write(RawHttps client, String path, String attributes, String rest, String... headers)
      throws IOException {
    return post(client, SecretEndpoints.WRITE_TYPED, "{'path':'" + path + "','attributes':" + attributes + rest + "}",
        headers);
  }

  private Response create(String name, String attributes) throws IOException {
    return ok(write(admin, folder + name, attributes, ",'data':" + VALUE));
  }

  private SecretInfo info() throws Exception {
    return call(admin, SecretEndpoints.READ_METADATA, "{'path':'" + path + "'}").secret();
  }

  private Response vault(RawHttps client, String method, String route, String body) throws IOException {
    return client.text(method, "/v1/secret/" + route + "/clusters/prod/namespaces/web/secrets/db",
        body.replace('\'', '"'), "X-Vault-Namespace: " + tenant);
  }

  /** One read through every route that returns values. */
  private List<Response> reads(RawHttps client) throws IOException {
    String request = "{'path':'" + path + "'}";
    return List.of(post(client, SecretEndpoints.GET_SECRET, request),
        post(client, SecretEndpoints.GET_SECRET, "{'path':'" + path + "','version':1}"),
        post(client, SecretEndpoints.READ_JSON, request), post(client, SecretEndpoints.READ_TYPED, request),
        vault(client, "GET", "data", ""),
        client.text("GET", "/secrets/db", "", "X-Tenant: " + tenant, "X-Cluster: prod", "X-Namespace: web"));
  }

  private void assertReadable(RawHttps client) throws IOException {
    assertThat(reads(client)).allSatisfy(response -> assertThat(ok(response).body()).contains("s3cret"));
  }

  private Response readAsOf(RawHttps client, String moment) throws IOException {
    return post(client, SecretEndpoints.GET_SECRET, "{'path':'" + path + "'}", "X-Spike-As-Of: " + moment);
  }

  @Test
  void onlyCallerWithMetadataLearnsThatVersionIsNewest() throws Exception {
    ok(post(admin, SecretEndpoints.PUT_SECRET, "{'path':'" + path + "','values':" + VALUE + "}"));
    String request = "{'path':'" + path + "'}";

    assertThat(ok(post(granted("reader", "'read'"), SecretEndpoints.READ_TYPED, request)).body())
        .contains("\"newest\":true");
    assertThat(ok(post(granted("getter", "'get'"), SecretEndpoints.READ_TYPED, request)).body())
        .doesNotContain("newest");
  }

  @Test
  void bindingChangesOnlyAfterEarlierVersionsAreDestroyed() throws Exception {
    String boundToCart = "{'type':'workload','spiffeId':'" + workload("cart") + "'}";
    create("db", RAW);
    create("db", boundToShop);
    create("db", boundToShop);
    ok(vault(admin, "POST", "destroy", "{'versions':[1]}"));
    ok(vault(admin, "POST", "delete", "{'versions':[2]}"));

    assertThat(write(admin, path, boundToCart, "").status()).as("a deleted version remains").isEqualTo(400);
    ok(vault(admin, "POST", "destroy", "{'versions':[2,3]}"));
    for (int attempt = 0; attempt < 2; attempt++) {
      ok(write(admin, path, boundToCart, ",'data':" + VALUE, "X-Spike-Request-Id: " + tenant));
    }
    ok(write(admin, path, boundToShop, ""));
    assertThat(write(admin, path, RAW, ",'data':" + VALUE).status()).isEqualTo(400);
  }

  @Test
  void secretBoundToWorkloadIsReadableOnlyByItAndAdmins() throws Exception {
    String unbound = create("db", RAW).header(POSITION);
    ok(write(admin, path, boundToShop, ""));
    assertThat(reads(client(shopId))).as("a binding grants nothing").extracting(Response::status).containsOnly(401,
        403);
    assertReadable(granted("shop", "'read'"));
    assertReadable(admin);
    assertReadable(client("spiffe://spike.ist/spike/pilot/scope/tenants/" + tenant));

    RawHttps other = granted("other", "'super'");
    List<Response> attempts = new ArrayList<>(reads(other));
    attempts.add(vault(other, "GET", "subkeys", ""));
    attempts.add(readAsOf(other, unbound));
    attempts.add(post(other, SecretEndpoints.READ_TYPED, "{'path':'" + path + "','ignoreValidity':true}"));
    assertThat(attempts).allSatisfy(response -> {
      assertThat(response.status()).isIn(401, 403);
      assertThat(response.body()).doesNotContain("s3cret");
    });
    assertThat(attempts.getFirst().header(MESSAGE)).contains(WorkloadBinding.DENIAL_REASON);
    assertThat(call(other, SecretEndpoints.SECRET_DETAILS, "{'path':'" + path + "'}").versions().getFirst().keys())
        .isEmpty();
    assertThat(ok(post(other, SecretEndpoints.WRITE_SECRET, "{'path':'" + path + "','values':{'k':'v'}}")).body())
        .as("the keys that the write dropped").doesNotContain("value");
    assertThat(info().attributes().spiffeId()).as("a plain write keeps the binding").isEqualTo(shopId);
  }

  @Test
  void callerWithoutReadAccessCannotChangeSecretsWorkloadBinding() throws Exception {
    create("db", boundToShop);
    RawHttps other = granted("other", "'super'");
    assertThat(write(other, path, RAW, "").status()).isEqualTo(401);
    assertThat(write(other, path, "{'type':'workload','spiffeId':'" + workload("other") + "'}", "").status())
        .isEqualTo(401);
    assertThat(vault(other, "DELETE", "metadata", "").status()).isEqualTo(403);
    ok(vault(other, "POST", "metadata", "{'max_versions':3}"));
    assertThat(info().attributes().spiffeId()).isEqualTo(shopId);

    ok(write(admin, path, RAW, ""));
    RawHttps writer = granted("writer", "'write'");
    assertThat(write(writer, path, "{'type':'kubernetes'}", "").header(MESSAGE))
        .contains("requires the read permission");
    ok(write(writer, folder + "new", "{'type':'kubernetes'}", ",'data':" + VALUE));
    assertThat(write(granted("pipeline", "'put'"), path, RAW, ",'data':" + VALUE).status()).isEqualTo(401);
  }

  @Test
  void reusingRequestIdDoesNotRevealWhetherGuessedValueIsCorrect() throws Exception {
    create("db", boundToShop);
    RawHttps other = granted("other", "'super'");
    String id = "X-Spike-Request-Id: guess";
    String request = "{'path':'" + path + "','cas':1,";
    ok(post(other, SecretEndpoints.WRITE_JSON, request + "'patch':true,'data':{}}", id));
    assertThat(List.of(post(other, SecretEndpoints.WRITE_JSON, request + "'patch':true,'data':" + VALUE + "}", id),
        post(other, SecretEndpoints.WRITE_JSON, request + "'data':" + VALUE + "}", id),
        write(other, path, boundToShop, ",'data':" + VALUE, id))).extracting(Response::status).containsOnly(409);
  }

  @Test
  void tenantRestoreReportsConflictIfWorkloadBindingChanged() throws Exception {
    String before = create("db", boundToShop).header(POSITION);
    String boundToOther = "{'type':'workload','spiffeId':'" + workload("other") + "'}";
    ok(write(admin, path, boundToOther, ""));
    ok(write(admin, path, boundToOther, ",'data':{'value':'new'}"));

    assertThat(call(admin, TenantEndpoints.TENANT_RESTORE, "{'path':'" + folder + "','to':'" + before + "'}").changes())
        .extracting(TenantRestoreAnswer.Change::becomes).containsExactly(TenantRestoreAnswer.Becomes.CONFLICT);
    assertThat(info().version()).isEqualTo(2);
  }

  @Test
  void accessReportsShowBoundSecretAsDeniedToOtherWorkloads() throws Exception {
    create("db", RAW);
    RawHttps other = granted("other", "'read'");
    assertReadable(granted("shop", "'read'"));
    String beforeBinding = ok(post(other, SecretEndpoints.GET_SECRET, "{'path':'" + path + "'}")).header(POSITION);
    ok(write(admin, path, boundToShop, ""));
    post(other, SecretEndpoints.GET_SECRET, "{'path':'" + path + "'}", "X-Spike-Request-Id: " + tenant);

    String explain = "{'spiffeid':'" + workload("other") + "','path':'" + path + "','action':'read'}";
    assertThat(call(admin, PolicyEndpoints.EXPLAIN, explain).reason()).isEqualTo(WorkloadBinding.DENIAL_REASON);
    assertThat(call(admin, PolicyEndpoints.EXPLAIN, explain, "X-Spike-As-Of: " + beforeBinding).allowed()).isTrue();
    WhyAnswer why = call(admin, AuditEndpoints.AUDIT_WHY, "{'reference':'" + tenant + "'}");
    assertThat(why.rule()).isEqualTo(WorkloadBinding.DENIAL_REASON);
    assertThat(why.allowedNow()).isFalse();
    WhoCanAnswer client = call(admin, AuditEndpoints.AUDIT_WHO_CAN, "{'path':'" + path + "'}");
    assertThat(client.identities()).extracting(WhoCanAnswer.Able::actor).doesNotContain(workload("other"));
    assertThat(client.patterns()).extracting(WhoCanAnswer.Admitting::pattern)
        .containsOnly("^" + shopId.replace(".", "\\.") + "$");
  }

  @Test
  void invalidKubernetesDataIsStoredWithWarning() throws Exception {
    String tls = "{'type':'kubernetes','annotations':{'spike.ist/secret-type':'kubernetes.io/tls'}}";
    String missing = "requires the key tls.crt";
    String patch = "{'path':'" + path + "','patch':true,'data':" + VALUE + "}";
    assertThat(create("db", tls).body()).contains(missing);
    assertThat(ok(write(admin, path, tls, "")).body()).contains(missing);
    assertThat(call(admin, SecretEndpoints.WRITE_JSON, patch).warning()).contains(missing);
    assertThat(ok(vault(admin, "POST", "data", "{'data':" + VALUE + "}")).body()).contains(missing);
    assertThat(info().version()).isEqualTo(3);

    RawHttps writer = granted("writer", "'write'");
    assertThat(call(writer, SecretEndpoints.WRITE_JSON, patch.replace("true", "false")).warning()).contains(missing);
    assertThat(call(writer, SecretEndpoints.WRITE_JSON, patch).warning()).as("about values that it may not read")
        .isEmpty();
  }

  @Test
  void readOutsideValidityPeriodIsRefusedAndAudited() throws Exception {
    RawHttps shop = granted("shop", "'read'");
    create("db", "{'notBefore':'9999-01-01T00:00:00Z'}");
    assertRefused(shop, "secret_not_yet_valid");
    ok(write(admin, path, "{'expirationDate':'2001-01-01T00:00:00Z'}", ""));
    assertRefused(shop, "secret_expired");
    assertRefused(admin, "secret_expired");
    assertThat(call(admin, SecretEndpoints.WRITE_JSON, "{'path':'" + path + "','data':" + VALUE + "}").warning())
        .contains("outside its validity period");
    assertThat(ok(vault(admin, "POST", "data", "{'data':" + VALUE + "}")).body())
        .contains("outside its validity period");

    String anyTime = "{'path':'" + path + "','ignoreValidity':true}";
    assertThat(post(shop, SecretEndpoints.READ_TYPED, anyTime).status()).isEqualTo(403);
    assertThat(ok(post(admin, SecretEndpoints.READ_TYPED, anyTime)).body()).contains("s3cret");
    TestCluster.await("both outcomes are recorded",
        () -> outcomes(shopId).containsAll(List.of("secret_not_yet_valid", "secret_expired")));

    ok(write(admin, path, "{'notBefore':'2001-01-01T00:00:00Z','expirationDate':'9999-12-31T23:59:59Z'}", ""));
    assertReadable(shop);
  }

  private List<String> outcomes(String actor) {
    try {
      return call(admin, AuditEndpoints.AUDIT_QUERY, "{'actor':'" + actor + "'}").records().stream()
          .map(AuditRecord::outcome).toList();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private void assertRefused(RawHttps client, String code) throws IOException {
    assertThat(reads(client)).allSatisfy(response -> {
      assertThat(response.status()).isEqualTo(403);
      assertThat(response.body()).contains(code).doesNotContain("s3cret");
    });
  }

  @Test
  void pointInTimeReadHonorsValidityPeriodAndWatchReportsExpiry() throws Exception {
    RawHttps shop = granted("shop", "'read'");
    String written = create("db", RAW).header(POSITION);
    try (RawHttps.Lines watch = shop.lines("/v1/watch?include=expiry&from=" + written + "&path=" + path)) {
      // Both instants must follow the entry that sets them, however slowly it is written.
      Instant start;
      long delay = 50;
      do {
        start = Instant.now().plusMillis(delay *= 2);
        ok(write(admin, path, "{'notBefore':'" + start + "','expirationDate':'" + start.plusMillis(1) + "'}", ""));
      } while (!Instant.now().isBefore(start));
      Instant end = start.plusMillis(1);
      Change change;
      do {
        change = Codecs.of(Change.class).decode(Objects.requireNonNull(watch.next()).getBytes(UTF_8));
      } while (change.isNone() || !change.time().equals(end));
      assertThat(change.kind()).isEqualTo(Change.EXPIRED);

      assertThat(readAsOf(admin, start.minusNanos(1).toString()).body()).contains("secret_not_yet_valid");
      assertThat(ok(readAsOf(admin, start.toString())).body()).contains("s3cret");
      assertThat(ok(readAsOf(admin, end.minusNanos(1).toString())).body()).contains("s3cret");
      assertThat(readAsOf(admin, end.toString()).body()).contains("secret_expired");
      assertThat(readAsOf(shop, start.toString()).status()).as("needs super once it has expired").isEqualTo(401);
    }
  }

  @Test
  void invalidInputIsRejectedAndChangesNothing() throws Exception {
    create("db", "{'type':'kubernetes'}");
    SecretInfo before = info();
    assertThat(write(admin, path, "{'type':'workload'}", ",'data':" + VALUE).header(MESSAGE))
        .startsWith("spiffeId is required");
    assertThat(write(admin, path, "{'type':'other'}", "").status()).isEqualTo(400);
    assertThat(post(admin, SecretEndpoints.WRITE_TYPED, "{'path':'" + path + "'}").status()).isEqualTo(400);
    assertThat(List.of(write(admin, path, "{'type':'kubernetes'}", ",'data':{'a b':'c'}"),
        post(admin, SecretEndpoints.PUT_SECRET, "{'path':'" + path + "','values':{'a b':'c'}}"),
        vault(admin, "POST", "data", "{'data':{'a b':'c'}}"))).extracting(Response::status).containsOnly(400);
    assertThat(info()).isEqualTo(before);

    ok(write(admin, path, RAW, ",'data':{'a b':'c'}"));
    assertThat(write(admin, path, "{'type':'kubernetes'}", "").header(MESSAGE)).contains("'a b'");
  }

  @Test
  void writeWithExpectedRevisionIsConditionalAndIdempotent() throws Exception {
    // Metadata that was deleted again leaves a record behind, but no secret.
    ok(write(admin, path, boundToShop, ""));
    ok(vault(admin, "DELETE", "metadata", ""));
    String absent = ",'revision':'0','data':" + VALUE;
    Response first = ok(write(admin, path, boundToShop, absent, "X-Spike-Request-Id: once"));
    assertThat(ok(write(admin, path, boundToShop, absent, "X-Spike-Request-Id: once")).body()).isEqualTo(first.body());
    assertThat(write(admin, path, boundToShop, ",'data':{'value':'other'}", "X-Spike-Request-Id: once").status())
        .isEqualTo(409);
    assertThat(write(admin, path, boundToShop, absent).status()).isEqualTo(409);

    String old = info().revision();
    ok(vault(admin, "POST", "metadata", "{'cas_required':true}"));
    assertThat(write(admin, path, RAW, ",'revision':'" + old + "'").status()).isEqualTo(409);
    assertThat(write(admin, path, boundToShop, ",'data':" + VALUE).status()).isEqualTo(400);
    ok(write(admin, path, boundToShop, ",'revision':'" + info().revision() + "','data':" + VALUE));
    assertThat(info().version()).isEqualTo(2);
  }

  @Test
  void timestampsAreAcceptedOnlyAtCreation() throws Exception {
    Instant created = Instant.parse("2020-01-02T03:04:05.000000006Z");
    Instant updated = Instant.parse("2021-01-01T00:00:00Z");
    ok(write(admin, path, RAW,
        ",'data':" + VALUE + ",'creationTimestamp':'" + created + "','lastUpdated':'" + updated + "'"));
    assertThat(info()).extracting(SecretInfo::creationTimestamp, SecretInfo::lastUpdated).containsExactly(created,
        updated);
    ok(write(admin, path, RAW,
        ",'data':" + VALUE + ",'creationTimestamp':'" + updated + "','lastUpdated':'" + updated + "'"));
    assertThat(info().creationTimestamp()).isEqualTo(created);
    assertThat(info().lastUpdated()).isAfter(updated);
  }

  private List<String> search(RawHttps client, String fields, String... headers) throws Exception {
    List<String> names = new ArrayList<>();
    String after = "";
    do {
      SearchSecretsResponse page = call(client, SecretEndpoints.SEARCH_SECRETS,
          "{'prefix':'" + folder + "','limit':2,'after':'" + after.replace("\u0001", "\\u0001") + "'" + fields + "}",
          headers);
      page.secrets().forEach(secret -> names.add(secret.path().substring(folder.length())));
      after = page.next();
    } while (!after.isEmpty());
    return names;
  }

  @Test
  void secretsAreFoundByTypeLabelsAndExpiry() throws Exception {
    create("a", "{'labels':{'app':'shop'},'expirationDate':'2001-01-01T00:00:00Z'}");
    String early = create("b", "{'type':'kubernetes','labels':{'app':'shop','tier':'db'}}").header(POSITION);
    create("c", "{'labels':{'app':'mail'},'expirationDate':'2200-01-01T00:00:00Z'}");
    create("d", "{'labels':{'app':'shop'},'expirationDate':'2100-01-01T00:00:00Z'}");
    create("db", RAW);
    ok(post(admin, SecretEndpoints.DELETE_SECRET, "{'path':'" + folder + "d'}"));
    ok(vault(admin, "POST", "metadata", "{'delete_version_after':'1h'}"));
    ok(vault(admin, "POST", "data", "{'data':{'k':'v'}}"));

    assertThat(search(admin, "")).containsExactly("a", "b", "c", "db");
    assertThat(search(admin, ",'selector':'app=shop'")).containsExactly("a", "b");
    assertThat(search(admin, ",'selector':'app in (shop,mail),!tier'")).containsExactly("a", "c");
    assertThat(search(admin, ",'type':'kubernetes'")).containsExactly("b");
    assertThat(search(admin, ",'expiresBefore':'2150-01-01T00:00:00Z'")).containsExactly("a", "db");
    assertThat(search(admin, "", "X-Spike-As-Of: " + early)).containsExactly("a", "b");
    assertThat(search(granted("reader", "'read'"), ",'selector':'tier'")).containsExactly("b");
    assertThat(search(granted("lister", "'list'"), ",'selector':'tier'")).isEmpty();
    assertThat(post(admin, SecretEndpoints.SEARCH_SECRETS, "{'selector':'a=b=c'}").status()).isEqualTo(400);

    EventStore store = cluster.node(cluster.leader()).store();
    ExpiryMetrics metrics = new ExpiryMetrics(
        new ExpirationScanner(store, new MetadataReader(store, Instant::now)).scan()::summaries);
    assertThat(metrics.collect().stream().flatMap(metric -> metric.getDataPoints().stream()
        .filter(point -> tenant.equals(point.getLabels().get("tenant")))
        .map(point -> tuple(metric.getMetadata().getName(), ((GaugeDataPointSnapshot) point).getValue()))))
        .containsExactlyInAnyOrder(tuple("spike_secrets_due", 1.0), tuple("spike_secrets_expired", 1.0), tuple(
            "spike_secret_next_expiration_time_seconds",
            (double) Instant.parse("2200-01-01T00:00:00Z").getEpochSecond()));
    assertThat(Files.readString(Path.of("../../deploy/monitoring/alerts.yml")))
        .contains("(spike_secrets_expired)", "(spike_secret_next_expiration_time_seconds)");

    ok(post(admin, TenantEndpoints.SEAL_TENANT, "{'name':'" + tenant + "'}"));
    assertThat(post(admin, SecretEndpoints.SEARCH_SECRETS, "{'prefix':'" + folder + "'}").status()).isEqualTo(423);
    String allTenants = "{'prefix':'tenants/typed-'}";
    assertThat(call(admin, SecretEndpoints.SEARCH_SECRETS, allTenants).skippedTenants()).containsExactly(tenant);
    assertThat(call(client(shopId), SecretEndpoints.SEARCH_SECRETS, allTenants).skippedTenants()).isEmpty();
    ok(post(admin, TenantEndpoints.UNSEAL_TENANT, "{'name':'" + tenant + "'}"));
  }
}
