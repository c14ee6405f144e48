package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.Change;
import io.spike.api.SecretDetails;
import io.spike.api.wire.Codecs;
import io.spike.nexus.RawHttps.Lines;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionSelection;
import io.spike.nexus.watch.Watch;
import io.spike.nexus.watch.Watches;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.metadata.RecordKind;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.TenantPath;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for secrets are the same through the SPIKE, native and Vault APIs. */
@ExtendWith(SharedCluster.class)
class SecretContractIT {

  private static final AtomicInteger NEXT = new AtomicInteger();
  private static final String POSITION = "X-Spike-Position";
  private static final String ALL_KINDS = "&include=metadata,expiry";

  enum Api {
    SPIKE, NATIVE, VAULT
  }

  enum Target {
    LEADER, FOLLOWER_IN_TENANT
  }

  private TestCluster cluster;

  @BeforeEach
  void cluster(TestCluster shared) {
    cluster = shared;
  }

  static Stream<Arguments> everywhere() {
    return Arrays.stream(Api.values())
        .flatMap(api -> Arrays.stream(Target.values()).map(target -> Arguments.of(api, target)));
  }

  /** A new secret, addressed through one API on one node. JSON is written with single quotes. */
  private final class Secret {

    private final Api api;
    private final RawHttps client;
    private final String tenant;
    private final String name = "contract/s" + NEXT.incrementAndGet();
    private final String path;

    Secret(Api api, Target target) {
      this(api, target == Target.LEADER ? cluster.leader() : cluster.follower(),
          target == Target.LEADER ? "" : "contract");
    }

    Secret(Api api, int node, String tenant) {
      this.api = api;
      this.client = cluster.client(node, TestCluster.SUPERUSER);
      this.tenant = tenant;
      this.path = tenant.isEmpty() ? name : "tenants/" + tenant + "/" + name;
    }

    Response post(String route, String fields, String... headers) throws IOException {
      return client.post(route, ("{'path':'" + path + "'" + fields + "}").replace('\'', '"'), headers);
    }

    Response vault(String method, String route, String body) throws IOException {
      return client.text(method, "/v1/secret/" + route, body.replace('\'', '"'), "X-Vault-Namespace: " + tenant,
          "Content-Type: application/" + (method.equals("PATCH") ? "merge-patch+json" : "json"));
    }

    void configure(String metadata) throws IOException {
      ok(vault("POST", "metadata/" + name, metadata));
    }

    Response put(String value) throws IOException {
      return switch (api) {
        case SPIKE -> post("/v1/store/secrets", ",'values':{'k':'" + value + "'}");
        case NATIVE -> post("/v1/secrets/write", ",'values':{'k':'" + value + "'}");
        case VAULT -> vault("POST", "data/" + name, "{'data':{'k':'" + value + "'}}");
      };
    }

    /** SPIKE's put has neither check-and-set nor patch, so its clients use the native route. A negative {@code cas} is left out. */
    Response write(boolean patch, long cas, String key) throws IOException {
      return api == Api.VAULT
          ? vault(patch ? "PATCH" : "POST", "data/" + name,
              "{'data':{'" + key + "':'v'}" + (cas < 0 ? "" : ",'options':{'cas':" + cas + "}") + "}")
          : post("/v1/secrets/write",
              ",'patch':" + patch + ",'values':{'" + key + "':'v'}" + (cas < 0 ? "" : ",'cas':" + cas));
    }

    Response get(long version) throws IOException {
      return api == Api.VAULT
          ? vault("GET", "data/" + name + "?version=" + version, "")
          : post("/v1/store/secrets?action=get", ",'version':" + version);
    }

    Response change(String action, long version) throws IOException {
      return switch (api) {
        case SPIKE -> post("/v1/store/secrets?action=" + action, ",'versions':[" + version + "]");
        case NATIVE -> post("/v1/secrets/" + action, ",'versions':[" + version + "]");
        case VAULT -> vault("POST", action + "/" + name, "{'versions':[" + version + "]}");
      };
    }

    SecretDetails details(String... headers) throws Exception {
      return Codecs.of(SecretDetails.class).decode(ok(post("/v1/secrets/details", "", headers)).bytes());
    }

    /** Writes a version and waits until it has expired. Versions written or restored afterwards last an hour. */
    void putExpired() throws IOException {
      configure("{'delete_version_after':'1ms'}");
      ok(put("expired"));
      TestCluster.await("the version has expired", () -> status(this) == 404);
      configure("{'delete_version_after':'1h'}");
    }

    Lines watch(String parameters) throws IOException {
      return client.lines("/v1/watch?path=" + path + parameters);
    }
  }

  private static int status(Secret secret) {
    try {
      return secret.get(0).status();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Response ok(Response response) {
    assertThat(response.status()).as("%s %s", response.header("X-Spike-Message"), response.body()).isIn(200, 204);
    return response;
  }

  private static Change line(Lines lines) throws Exception {
    return Codecs.of(Change.class).decode(Objects.requireNonNull(lines.next()).getBytes(UTF_8));
  }

  private static Change change(Lines lines) throws Exception {
    Change next = line(lines);
    return next.isNone() ? change(lines) : next;
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void versionsAreWrittenDeletedRestoredAndDestroyed(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    assertThat(secret.get(0).status()).isEqualTo(404);
    ok(secret.put("first"));
    ok(secret.put("second"));
    assertThat(ok(secret.get(0)).body()).contains("second");
    ok(secret.change("delete", 2));
    assertThat(secret.get(2).status()).isEqualTo(404);
    assertThat(secret.get(0).status()).as("Vault selects the newest version, the others the current one")
        .isEqualTo(api == Api.VAULT ? 404 : 200);
    ok(secret.change("undelete", 2));
    assertThat(ok(secret.get(0)).body()).contains("second");
    ok(secret.change("destroy", 1));
    secret.change("undelete", 1);
    assertThat(secret.get(1).status()).isEqualTo(404);
    assertThat(secret.details().versions()).extracting(SecretDetails.Version::state)
        .containsExactly(SecretDetails.State.LIVE, SecretDetails.State.DESTROYED);
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void casRequiredRefusesUnconditionalWritesAndPatches(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    ok(secret.put("first"));
    secret.configure("{'cas_required':true}");
    for (Response refused : new Response[]{secret.put("second"), secret.write(true, -1, "j")}) {
      assertThat(refused.status()).isEqualTo(400);
      assertThat(api == Api.VAULT ? refused.body() : refused.header("X-Spike-Message"))
          .contains(api == Api.VAULT ? "check-and-set parameter required for this call" : "spike secret put --cas");
    }
    for (boolean patch : new boolean[]{false, true}) {
      assertThat(secret.write(patch, 7, "j").status()).isEqualTo(api == Api.VAULT ? 400 : 409);
    }
    assertThat(secret.details().versions()).hasSize(1);
    ok(secret.write(true, 1, "patched"));
    assertThat(ok(secret.get(0)).body()).contains("first", "patched");
    ok(secret.write(false, 2, "replaced"));
    secret.configure("{'cas_required':false}");
    ok(secret.put("fourth"));
    assertThat(secret.details().currentVersion()).isEqualTo(4);
  }

  @ParameterizedTest
  @EnumSource
  void tenantDefaultsApplyToEverySecret(Api api) throws Exception {
    Secret secret = new Secret(api, cluster.follower(), "contract-defaults");
    ok(secret.vault("POST", "config", "{'cas_required':true,'max_versions':1,'delete_version_after':'2h'}"));
    assertThat(secret.put("first").status()).isEqualTo(400);
    ok(secret.write(false, 0, "a"));
    ok(secret.write(false, 1, "b"));
    SecretDetails details = secret.details();
    assertThat(details.casRequired()).isTrue();
    assertThat(details.deleteVersionAfter()).isEqualTo("2h0m0s");
    assertThat(details.versions()).extracting(SecretDetails.Version::number).containsExactly(2L);
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void changedMaxVersionsAppliesFromNextWrite(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    secret.configure("{'max_versions':1}");
    ok(secret.put("1"));
    secret.configure("{'max_versions':3}");
    assertThat(secret.details().maxVersions()).isEqualTo(3);
    for (int i = 2; i <= 4; i++) {
      ok(secret.put("v" + i));
    }
    assertThat(secret.details().versions()).extracting(SecretDetails.Version::number).containsExactly(4L, 3L, 2L);
    secret.configure("{'max_versions':2}");
    ok(secret.write(true, -1, "j"));
    assertThat(secret.details().versions()).extracting(SecretDetails.Version::number).containsExactly(5L, 4L);
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void undeleteRestoresExpiredVersionWithNewLifetime(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    secret.putExpired();
    SecretDetails.Version expired = secret.details().versions().getFirst();
    assertThat(expired.restorable()).isTrue();
    assertThat(expired.expiryTime()).isEqualTo(expired.createdTime().plusMillis(1)).isEqualTo(expired.endedTime());
    assertThat(secret.write(true, -1, "j").status()).as("a patch does not restore it").isEqualTo(404);
    try (Lines lines = secret.client.lines("/v1/watch?path=" + secret.path)) {
      ok(secret.change("undelete", 1));
      assertThat(List.of(change(lines).kind(), change(lines).kind())).containsExactly("SecretDeleted",
          "SecretUndeleted");
    }
    assertThat(ok(secret.get(0)).body()).contains("expired");
    assertThat(secret.details().versions().getFirst().expiryTime())
        .isAfter(expired.createdTime().plus(Duration.ofHours(1)));
  }

  @Test
  void casZeroTreatsExpiredSecretAsAbsentAndIsIdempotent() throws Exception {
    Secret written = new Secret(Api.NATIVE, Target.FOLLOWER_IN_TENANT);
    Secret restored = new Secret(Api.NATIVE, Target.FOLLOWER_IN_TENANT);
    written.putExpired();
    restored.putExpired();
    assertThat(written.details().currentVersion()).isZero();
    assertThat(restored.post("/v1/secrets/undelete", ",'cas':5").status()).isEqualTo(409);
    assertThat(restored.get(0).status()).isEqualTo(404);
    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(
          ok(written.post("/v1/secrets/write", ",'values':{},'cas':0", "X-Spike-Request-Id: contract-write")).body())
          .contains("\"version\":2");
      assertThat(ok(restored.post("/v1/secrets/undelete", ",'cas':0", "X-Spike-Request-Id: contract-undelete")).body())
          .isEqualTo("{\"currentVersion\":1}");
    }
    assertThat(written.write(false, 0, "k").status()).isEqualTo(409);
  }

  @Test
  void retriedCasSucceedsAfterExpiredVersionIsPruned() throws Exception {
    Secret secret = new Secret(Api.NATIVE, Target.FOLLOWER_IN_TENANT);
    secret.putExpired();
    secret.configure("{'max_versions':1}");
    String id = "X-Spike-Request-Id: contract-dropped";
    for (int attempt = 0; attempt < 3; attempt++) {
      assertThat(ok(secret.post("/v1/secrets/write", ",'values':{},'cas':0", id)).body()).contains("\"version\":2");
      ok(secret.put("later"));
    }
    assertThat(secret.post("/v1/secrets/write", ",'values':{'k':'other'},'cas':0", id).status()).isEqualTo(409);
    assertThat(secret.details().currentVersion()).isEqualTo(5);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void casZeroFailsIfExpiredVersionIsConcurrentlyRestored(boolean destroy) throws Exception {
    Secret secret = new Secret(Api.VAULT, Target.LEADER);
    secret.putExpired();
    NexusNode node = cluster.node(cluster.leader());
    AtomicInteger proposals = new AtomicInteger();
    KvCaller slow = new KvCaller(cluster, node, (proposal, deadline) -> {
      // The first proposal was planned while the version was still expired.
      if (proposals.incrementAndGet() == 1) {
        assertThatCode(() -> ok(secret.change("undelete", 1))).doesNotThrowAnyException();
      }
      return node.raft().submit(proposal, deadline);
    }, () -> {});
    TenantPath path = TenantPath.parse(secret.path);
    assertThatThrownBy(() -> {
      if (destroy) {
        slow.secrets().changeVersions(slow.call(Operation.SECRET_DESTROY, secret.path), path, VersionSelection.CURRENT,
            new VersionChange(VersionChange.Action.DESTROY, List.of(1L), false, OptionalLong.of(0)));
      } else {
        slow.secrets().write(slow.call(Operation.SECRET_PUT, secret.path), path, VersionSelection.CURRENT,
            "{}".getBytes(UTF_8), OptionalLong.of(0));
      }
    }).isInstanceOfSatisfying(Failure.class, e -> assertThat(e.currentVersion()).hasValue(1));
    assertThat(ok(secret.get(0)).body()).contains("expired");
  }

  @Test
  void overwritingExpiredVersionEmitsNoMetadataWatchEvent() throws Exception {
    Secret own = new Secret(Api.NATIVE, Target.LEADER);
    Secret byDefault = new Secret(Api.NATIVE, cluster.leader(), "contract-guard");
    own.putExpired();
    ok(byDefault.vault("POST", "config", "{'delete_version_after':'1ms'}"));
    ok(byDefault.put("expired"));
    TestCluster.await("the version has expired", () -> status(byDefault) == 404);
    for (Secret secret : List.of(own, byDefault)) {
      try (Lines lines = secret.watch("&include=metadata")) {
        line(lines);
        ok(secret.write(false, 0, "k"));
        ok(secret.put("third"));
        assertThat(change(lines).versions()).containsExactly(2L);
        assertThat(change(lines).versions()).containsExactly(3L);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void nativeAndVaultApisShowSameMetadata(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    secret.configure("{'custom_metadata':{'owner':'web'},'max_versions':4,'delete_version_after':'90m'}");
    assertThat(secret.details().versions()).as("metadata without a version").isEmpty();
    ok(secret.put("first"));
    assertThat(secret.vault("PATCH", "metadata/" + secret.name, "{'custom_metadata':{'empty':''}}").body())
        .contains("1 error occurred", "custom_metadata validation failed");
    SecretDetails details = secret.details();
    assertThat(details.customMetadata()).isEqualTo(Map.of("owner", "web"));
    assertThat(details.maxVersions()).isEqualTo(4);
    Response vault = ok(secret.vault("GET", "metadata/" + secret.name, ""));
    assertThat(details.deleteVersionAfter()).isEqualTo(VaultCalls.text(vault, "data", "delete_version_after"));
    assertThat(details.versions().getFirst().expiryTime())
        .isEqualTo(Instant.parse(VaultCalls.text(vault, "data", "versions", "1", "deletion_time")));
  }

  @ParameterizedTest
  @EnumSource
  void pointInTimeReadUsesMetadataOfThatTime(Target target) throws Exception {
    Secret secret = new Secret(Api.NATIVE, target);
    secret.configure("{'custom_metadata':{'owner':'old'},'delete_version_after':'1ms'}");
    String written = "X-Spike-As-Of: " + ok(secret.put("first")).header(POSITION);
    TestCluster.await("the version has expired", () -> status(secret) == 404);
    secret.configure("{'custom_metadata':{'owner':'new'},'delete_version_after':'1h'}");
    String expired = "X-Spike-As-Of: " + secret.post("/v1/secrets/details", "").header(POSITION);
    ok(secret.change("undelete", 1));

    SecretDetails then = secret.details(written);
    assertThat(then.customMetadata()).isEqualTo(Map.of("owner", "old"));
    assertThat(then.currentVersion()).isEqualTo(1);
    assertThat(secret.details(expired).customMetadata()).isEqualTo(Map.of("owner", "new"));
    for (String moment : new String[]{expired, "X-Spike-As-Of: " + then.versions().getFirst().expiryTime()}) {
      assertThat(secret.details(moment).currentVersion()).as(moment).isZero();
      assertThat(secret.post("/v1/store/secrets?action=get", "", moment).status()).as(moment).isEqualTo(404);
      assertThat(ok(secret.client.post("/v1/secrets/names", "{\"prefix\":\"" + secret.path + "\"}", moment)).body())
          .doesNotContain(secret.path + "\"");
    }
    ok(secret.get(0));
  }

  @ParameterizedTest
  @MethodSource("everywhere")
  void watchReportsMetadataChangesAndExpiryOnlyIfRequested(Api api, Target target) throws Exception {
    Secret secret = new Secret(api, target);
    try (Lines all = secret.watch(ALL_KINDS); Lines released = secret.watch("")) {
      line(all);
      line(released);
      secret.configure("{'delete_version_after':'50ms'}");
      ok(secret.put("first"));
      assertThat(change(all).kind()).isEqualTo(Change.METADATA_CHANGED);
      Change written = change(all);
      Change expired = change(all);
      assertThat(expired).isEqualTo(new Change(expired.position(), written.time().plusMillis(50), Change.EXPIRED,
          secret.path, "", "", written.versions()));
      ok(secret.change("destroy", 1));
      assertThat(change(all).kind()).startsWith("SecretDestroyed");
      assertThat(change(released)).isEqualTo(written);
      assertThat(change(released).kind()).startsWith("SecretDestroyed");
    }
  }

  @Test
  void resumedWatchReportsMissedExpiry() throws Exception {
    Secret own = new Secret(Api.NATIVE, Target.LEADER);
    Secret byDefault = new Secret(Api.NATIVE, cluster.leader(), "contract-resumed");
    own.configure("{'delete_version_after':'1ms'}");
    ok(byDefault.vault("POST", "config", "{'delete_version_after':'1ms'}"));
    for (Secret secret : new Secret[]{own, byDefault}) {
      String target = "/v1/watch?path=" + secret.path + ALL_KINDS + "&from=";
      String written = ok(secret.put("first")).header(POSITION);
      TestCluster.await("the version has expired", () -> status(secret) == 404);
      ok(secret.vault("DELETE", "metadata/" + secret.name, ""));
      RawHttps otherNode = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
      Change expired;
      try (Lines resumed = otherNode.lines(target + written)) {
        expired = change(resumed);
        assertThat(expired.kind()).isEqualTo(Change.EXPIRED);
      }
      try (Lines again = otherNode.lines(target + expired.position() + "&since=" + expired.time())) {
        assertThat(change(again).kind()).as("not repeated").startsWith("SecretDestroyed");
        assertThat(change(again).kind()).isEqualTo(Change.METADATA_CHANGED);
      }
    }
  }

  @Test
  void watchHidesMetadataAndExpiryOfUnreadableSecret() throws Exception {
    Secret hidden = new Secret(Api.NATIVE, Target.LEADER);
    Secret shown = new Secret(Api.NATIVE, Target.LEADER);
    String id = TestCluster.OUTSIDER + "/contract";
    String from = ok(shown.client.post("/v1/acl/policy", "{\"name\":\"contract\",\"spiffeidPattern\":\"^" + id
        + "$\",\"pathPattern\":\"^" + shown.path + "$\",\"permissions\":[\"read\"]}")).header(POSITION);
    hidden.putExpired();
    shown.putExpired();
    try (Lines lines = cluster.client(cluster.follower(), id)
        .lines("/v1/watch?path=contract&from=" + from + ALL_KINDS)) {
      for (String kind : new String[]{Change.METADATA_CHANGED, "SecretWritten", Change.EXPIRED,
          Change.METADATA_CHANGED}) {
        assertThat(change(lines)).extracting(Change::kind, Change::path).containsExactly(kind, shown.path);
      }
    }
  }

  private static void grantRead(String id, Secret secret) throws IOException {
    ok(secret.client.post("/v1/acl/policy", "{\"name\":\"contract-" + NEXT.incrementAndGet()
        + "\",\"spiffeidPattern\":\"^" + id + "$\",\"pathPattern\":\"^" + secret.path
        + "$\",\"permissions\":[\"read\"]}"));
  }

  @Test
  void expiryWatchCountsOnlyReadableSecretsAgainstItsLimit() throws Exception {
    String id = TestCluster.OUTSIDER + "/contract-limit";
    Secret first = new Secret(Api.NATIVE, cluster.leader(), "contract-limit");
    Secret second = new Secret(Api.NATIVE, cluster.leader(), "contract-limit");
    first.putExpired();
    second.putExpired();
    NexusNode node = cluster.node(cluster.leader());
    KvCaller caller = new KvCaller(cluster, node, node.raft()::submit, () -> {});
    try (
        Watches watches = new Watches(node.store(), new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
            new MetadataReader(node.store(), Instant::now), 1)) {
      Callable<Watch> start = () -> watches.watch(caller.call(id, Operation.WATCH, "/v1/watch"), "", Optional.empty(),
          Set.of(Watches.Include.EXPIRY), Optional.empty()).value();
      try (Watch watch = start.call()) {
        assertThat(watch.next()).as("unreadable secrets do not count").hasSize(1);
        grantRead(id, first);
        ok(first.put("second"));
        assertThat(watch.next()).singleElement().extracting("path").isEqualTo(first.path);
        grantRead(id, second);
        assertThat(watch.next()).as("the watch ends").isEmpty();
      }
      assertThatThrownBy(start::call).isInstanceOf(Failure.class).hasMessageContaining("watch a narrower path");
    }
  }

  @Test
  void watchReportsExpiryOfNewlyReadableSecret() throws Exception {
    String id = TestCluster.OUTSIDER + "/contract-granted";
    Secret secret = new Secret(Api.NATIVE, Target.LEADER);
    secret.configure("{'delete_version_after':'1h'}");
    ok(secret.put("first"));
    NexusNode node = cluster.node(cluster.leader());
    KvCaller caller = new KvCaller(cluster, node, node.raft()::submit, () -> {});
    Instant expiry = Objects.requireNonNull(secret.details().versions().getFirst().expiryTime());
    AtomicReference<Instant> now = new AtomicReference<>(expiry.minusSeconds(1));
    try (
        Watches watches = new Watches(node.store(), new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
            new MetadataReader(node.store(), now::get), 1);
        Watch watch = watches.watch(caller.call(id, Operation.WATCH, secret.path), secret.path, Optional.empty(),
            Set.of(Watches.Include.EXPIRY), Optional.empty()).value()) {
      watch.next();
      grantRead(id, secret);
      now.set(expiry.plusSeconds(1));
      assertThat(watch.next().getFirst()).extracting("kind", "path").containsExactly(Change.EXPIRED, secret.path);
    }
  }

  @Test
  void unreadableMetadataDoesNotBlockWatches() throws Exception {
    Secret damaged = new Secret(Api.NATIVE, cluster.leader(), "contract-damaged");
    Secret intact = new Secret(Api.NATIVE, cluster.leader(), "contract-damaged");
    String before = ok(damaged.put("first")).header(POSITION);
    writeMetadataRecord(damaged, new byte[]{-1});
    try {
      String after = ok(intact.put("first")).header(POSITION);
      intact.putExpired();
      for (String query : List.of(before, before + "&include=expiry", after + "&include=expiry")) {
        try (Lines lines = intact.client.lines("/v1/watch?path=tenants/contract-damaged&from=" + query)) {
          assertThat(change(lines).path()).as(query).isEqualTo(intact.path);
        }
      }
    } finally {
      writeMetadataRecord(damaged, MetadataFields.NONE.encode());
    }
  }

  private void writeMetadataRecord(Secret secret, byte[] content) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    int tenant = node.store().tenants().number(secret.tenant).orElseThrow();
    String name = RecordKind.SECRET_METADATA.name(secret.name);
    new LogWriter(node.store(), node.raft()::submit, Instant::now).write(
        new KvCaller(cluster, node, node.raft()::submit, () -> {}).call(Operation.SECRET_PUT, secret.path), tenant,
        Mutation.of(name, new MetadataCommand.WriteMetadata(node.store().metadata().sequence(tenant, name)), content));
  }

  @Test
  void invalidWatchParametersAreRefused() throws Exception {
    RawHttps client = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    for (String query : new String[]{"include=labels", "since=2026-01-02T03:04:05Z", "from=1.1&since=noon",
        "from=1.1&since=9999-01-02T03:04:05Z"}) {
      assertThat(client.get("/v1/watch?" + query).status()).as(query).isEqualTo(400);
    }
  }

  @ParameterizedTest
  @EnumSource
  void sealedTenantRefusesRequestsAndKeepsMetadata(Api api) throws Exception {
    Secret secret = new Secret(api, cluster.follower(), "contract-sealed-" + NEXT.incrementAndGet());
    String tenant = "{\"name\":\"" + secret.tenant + "\"}";
    secret.configure("{'delete_version_after':'1ms','cas_required':true}");
    ok(secret.write(false, 0, "k"));
    String written = secret.post("/v1/secrets/details", "").header(POSITION);
    Instant created = secret.details().createdTime();
    ok(secret.client.post("/v1/tenants?action=seal", tenant));
    int sealed = api == Api.VAULT ? 503 : 423;
    TestCluster.await("the tenant is sealed", () -> status(secret) == sealed);
    assertThat(Stream.of(secret.put("v"), secret.write(true, 1, "j"), secret.change("delete", 1),
        secret.change("undelete", 1), secret.change("destroy", 1)).map(Response::status)).containsOnly(sealed);
    assertThat(secret.client.get("/v1/watch?path=" + secret.path + ALL_KINDS + "&from=" + written).status())
        .isEqualTo(503);

    ok(secret.client.post("/v1/tenants?action=unseal", tenant));
    TestCluster.await("the tenant serves, and the version has expired", () -> status(secret) == 404);
    assertThat(secret.put("v").status()).isEqualTo(400);
    String before = ok(secret.post("/v1/secrets/details", "", "X-Spike-As-Of: " + created)).header(POSITION);
    try (Lines resumed = secret.watch(ALL_KINDS + "&from=" + before)) {
      assertThat(change(resumed).kind()).isEqualTo(Change.EXPIRED);
    }
  }

  @Test
  void importIgnoresCasRequired() throws Exception {
    Secret secret = new Secret(Api.NATIVE, Target.LEADER);
    secret.configure("{'cas_required':true,'max_versions':1}");
    for (int version = 3; version <= 4; version++) {
      ok(secret.post("/v1/operator/import", ",'version':" + version
          + ",'values':{},'createdTime':'2024-01-01T00:00:00Z','secretCreatedTime':'2024-01-01T00:00:00Z'"));
    }
    assertThat(secret.details().versions()).extracting(SecretDetails.Version::number).containsExactly(4L);
  }
}
