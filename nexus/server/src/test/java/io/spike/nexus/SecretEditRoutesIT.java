package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AsOf;
import io.spike.api.Consistency;
import io.spike.api.Position;
import io.spike.api.endpoint.AuditEndpoints;
import io.spike.identity.SpiffeId;
import io.spike.nexus.RawHttps.Response;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.ReadMode;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretNames;
import io.spike.store.CipherKeyAccess;
import io.spike.store.log.LogPosition;
import io.spike.store.policy.ReservedPaths;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The native secret routes: concurrent edits, what a write reports, and listing. */
@ExtendWith(SharedCluster.class)
class SecretEditRoutesIT {

  private static final String WRITE = "/v1/secrets/write";
  private static final String DELETE = "/v1/secrets/delete";
  private static final String UNDELETE = "/v1/secrets/undelete";
  private static final String DESTROY = "/v1/secrets/destroy";
  private static final String METADATA = "/v1/secrets/metadata/write";
  private static final String NAMES = "/v1/secrets/names";
  private static final String DETAILS = "/v1/secrets/details";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String APP = "spiffe://spike.ist/workload/finder";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private String ok(String target, String body) throws Exception {
    Response response = pilot.post(target, body.replace('\'', '"'));
    assertThat(response.status()).as(response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    return response.body().replace('"', '\'');
  }

  private void refused(String target, String body, int status, String message) throws Exception {
    Response response = pilot.post(target, body.replace('\'', '"'));
    assertThat(response.status()).isEqualTo(status);
    assertThat(response.header("X-Spike-Message")).isEqualTo(message);
  }

  @Test
  void patchChangesOnlyNamedKeys() throws Exception {
    ok(WRITE, "{'path':'patch/a','values':{'a':'1','b':'2','c':'3'}}");
    assertThat(ok(WRITE, "{'path':'patch/a','patch':true,'values':{'b':'two','d':'4'},'removedKeys':['c']}"))
        .isEqualTo("{'version':2,'lostKeys':[],'neighbours':[]}");
    assertThat(ok(GET, "{'path':'patch/a'}")).isEqualTo("{'data':{'a':'1','b':'two','d':'4'}}");
    refused(WRITE, "{'path':'patch/none','patch':true,'values':{'b':'1'}}", 404, "there is no such secret");
    refused(WRITE, "{'path':'patch/a','values':{},'removedKeys':['a']}", 400, "removedKeys is only valid in a patch");
  }

  @Test
  void concurrentPatchesAreAllApplied() throws Exception {
    ok(WRITE, "{'path':'patch/many','values':{}}");
    List<Callable<String>> patches = IntStream.range(0, 24).<Callable<String>>mapToObj(
        i -> () -> ok(WRITE, "{'path':'patch/many','patch':true,'values':{'k" + i + "':'" + i + "'}}")).toList();
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (Future<String> patch : threads.invokeAll(patches)) {
        patch.get();
      }
    }
    String all = ok(GET, "{'path':'patch/many'}");
    for (int i = 0; i < patches.size(); i++) {
      assertThat(all).contains("'k" + i + "':'" + i + "'");
    }
  }

  @Test
  void retriedPatchTakesEffectOnce() throws Exception {
    ok(WRITE, "{'path':'patch/again','values':{'a':'1'}}");
    for (int i = 0; i < 3; i++) {
      Response response = pilot.post(WRITE, "{\"path\":\"patch/again\",\"patch\":true,\"values\":{\"b\":\"2\"}}",
          "X-Spike-Request-Id: the-same-patch");
      assertThat(response.body()).startsWith("{\"version\":2,");
    }
  }

  @Test
  void retryIsRecognizedAfterAnotherCallersChange() throws Exception {
    String other = "{'path':'retry/%s','values':{'other':'1'}}";
    assertThat(retriedAfter(WRITE, "{'path':'retry/patch','patch':true,'values':{'b':'2'}}", "patch", WRITE, other))
        .startsWith("{'version':2,");
    assertThat(ok(GET, "{'path':'retry/patch'}")).isEqualTo("{'data':{'other':'1'}}");

    retriedAfter(DESTROY, "{'path':'retry/all','all':true}", "all", WRITE, other);
    assertThat(ok(GET, "{'path':'retry/all'}")).isEqualTo("{'data':{'other':'1'}}");

    retriedAfter(METADATA, "{'path':'retry/metadata','maxVersions':3}", "metadata", METADATA,
        "{'path':'retry/%s','maxVersions':4}");
    assertThat(ok(DETAILS, "{'path':'retry/metadata'}")).contains("'maxVersions':4");

    assertThat(retriedAfter(WRITE, "{'path':'retry/base','patch':true,'values':{'b':'2'}}", "base", DESTROY,
        "{'path':'retry/%s','versions':[1]}")).startsWith("{'version':2,");

    assertThat(retriedAfter(WRITE, "{'path':'retry/gone','patch':true,'values':{'b':'2'}}", "gone", DELETE,
        "{'path':'retry/%s','all':true}")).startsWith("{'version':2,");

    ok(METADATA, "{'path':'retry/elsewhere','maxVersions':3}");
    String elsewhere = "{\"path\":\"retry/elsewhere\",\"maxVersions\":3}";
    assertThat(pilot.post(WRITE, "{\"path\":\"retry/x\",\"values\":{}}", "X-Spike-Request-Id: x").status())
        .isEqualTo(200);
    ok(METADATA, "{'path':'retry/elsewhere','maxVersions':4}");
    assertThat(pilot.post(METADATA, elsewhere, "X-Spike-Request-Id: x").status()).isEqualTo(409);

    Response different = pilot.post(WRITE, "{\"path\":\"retry/patch\",\"patch\":true,\"values\":{\"b\":\"3\"}}",
        "X-Spike-Request-Id: retry-patch");
    assertThat(different.status()).isEqualTo(409);
  }

  /** Creates a secret, sends a request, lets another change it, and returns the response to a retry of the first. */
  private String retriedAfter(String target, String body, String name, String otherTarget, String otherBody)
      throws Exception {
    ok(WRITE, "{'path':'retry/" + name + "','values':{'a':'1'}}");
    Callable<Response> request = () -> pilot.post(target, body.replace('\'', '"'), "X-Spike-Request-Id: retry-" + name);
    assertThat(request.call().status()).isEqualTo(200);
    ok(otherTarget, otherBody.formatted(name));
    Response retry = request.call();
    assertThat(retry.status()).as(name + ": " + retry.header("X-Spike-Message")).isEqualTo(200);
    return retry.body().replace('"', '\'');
  }

  @Test
  void casConflictReportsCurrentVersion() throws Exception {
    ok(WRITE, "{'path':'cas/a','cas':0,'values':{'v':'1'}}");
    ok(WRITE, "{'path':'cas/a','cas':1,'values':{'v':'2'}}");
    for (String body : List.of("{'path':'cas/a','cas':1,'values':{'v':'lost'}}",
        "{'path':'cas/a','cas':1,'patch':true,'values':{'v':'lost'}}", "{'path':'cas/a','cas':0,'values':{}}")) {
      Response response = pilot.post(WRITE, body.replace('\'', '"'));
      assertThat(response.status()).isEqualTo(409);
      assertThat(response.header("X-Spike-Current-Version")).isEqualTo("2");
    }
    assertThat(ok(GET, "{'path':'cas/a'}")).contains("'v':'2'");
  }

  @Test
  void writeReportsDroppedKeysAndSimilarExistingPaths() throws Exception {
    assertThat(ok(WRITE, "{'path':'lost/a','values':{'a':'1','b':'2'}}"))
        .isEqualTo("{'version':1,'lostKeys':[],'neighbours':[]}");
    assertThat(ok(WRITE, "{'path':'lost/a','values':{'b':'3'}}"))
        .isEqualTo("{'version':2,'lostKeys':['a'],'neighbours':[]}");
    ok("/v1/store/secrets", "{'path':'/lost/b','values':{}}");
    assertThat(ok(WRITE, "{'path':'lost/b','values':{}}"))
        .startsWith("{'version':1,'lostKeys':[],'neighbours':['/lost/b']");
    Response response = pilot.post(GET, "{\"path\":\"lost/a/\"}");
    assertThat(response.status()).isEqualTo(404);
    assertThat(response.header("X-Spike-Neighbour")).isEqualTo("lost%2Fa");
  }

  @Test
  void credentialLikeCustomMetadataGetsWarning() throws Exception {
    assertThat(ok(METADATA, "{'path':'custom/a','customMetadata':{'db_password':'canary'}}"))
        .contains("is named like a credential").doesNotContain("canary");
    assertThat(ok("/v1/secret/metadata/custom/a", "{'custom_metadata':{'API-Key':'x'}}"))
        .contains("is named like a credential");
    assertThat(ok(METADATA, "{'path':'custom/a','customMetadata':{'password_owner':'ann'}}"))
        .doesNotContain("credential");
  }

  @Test
  void writeReportsDroppedKeysEvenWhenOnlyOneVersionIsKept() throws Exception {
    ok("/v1/operator/import", "{'path':'lost/one','version':1,'createdTime':'2026-01-01T00:00:00Z','maxVersions':1,"
        + "'secretCreatedTime':'2026-01-01T00:00:00Z','values':{'a':'1','b':'2'}}");
    assertThat(ok(WRITE, "{'path':'lost/one','values':{'b':'3'}}")).contains("'lostKeys':['a']");
    assertThat(ok(DETAILS, "{'path':'lost/one'}")).doesNotContain("'version':1,");
  }

  @Test
  void listingSupportsFoldersPaginationAndSubstringSearch() throws Exception {
    for (String path : List.of("find/a", "find/b/one", "find/b/two", "find/c/x/y", "find/Caf\u00e9")) {
      ok(WRITE, "{'path':'" + path + "','values':{}}");
    }
    assertThat(ok(NAMES, "{'prefix':'find/'}")).isEqualTo("{'names':[{'path':'find/Caf\u00e9'},{'path':'find/a'},"
        + "{'path':'find/b/','folder':true},{'path':'find/c/','folder':true}],'next':''}");
    assertThat(ok(NAMES, "{'prefix':'find/b','deep':true,'limit':1}"))
        .isEqualTo("{'names':[{'path':'find/b/one'}],'next':'find/b/one'}");
    assertThat(ok(NAMES, "{'prefix':'find/b','deep':true,'limit':1,'after':'find/b/one'}"))
        .startsWith("{'names':[{'path':'find/b/two'}]");
    assertThat(ok(NAMES, "{'deep':true,'contains':'CAF\u00c9'}")).contains("find/Caf\u00e9").doesNotContain("find/a");
    refused(NAMES, "{'limit':1001}", 400, "limit must be 1 to 1000, not 1001");
  }

  @Test
  void listingShowsOnlyPermittedSecrets(TestCluster cluster) throws Exception {
    ok(WRITE, "{'path':'seen/a','values':{}}");
    ok(WRITE, "{'path':'seen/b','values':{}}");
    ok(WRITE, "{'path':'unseen/a','values':{}}");
    ok("/v1/acl/policy", "{'name':'finder','spiffeidPattern':'^" + APP
        + "$','pathPattern':'^seen/a$','permissions':['list']}");
    RawHttps app = cluster.client(cluster.leader(), APP);
    assertThat(app.post(NAMES, "{\"deep\":true}").body())
        .isEqualTo("{\"names\":[{\"path\":\"seen/a\"}],\"next\":\"\"}");
    assertThat(cluster.client(0, TestCluster.OUTSIDER).post(NAMES, "{\"deep\":true}").body())
        .isEqualTo("{\"names\":[],\"next\":\"\"}");
  }

  @Test
  void pageCursorDoesNotLeakHiddenNames(TestCluster cluster) throws Exception {
    ok(WRITE, "{'path':'canary/a','values':{}}");
    ok(WRITE, "{'path':'canary/b','values':{}}");
    NexusNode node = cluster.node(cluster.leader());
    SecretNames names = new SecretNames(node.store(),
        new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
        new MetadataReader(node.store(), Instant::now), 1, 1);
    Authorizer authorizer = new Authorizer(cluster.roles, node.store().policies()::findAllowingPolicy,
        node.store().tenants()::number);
    Access access = new Access(authorizer.principal(SpiffeId.parse(TestCluster.OUTSIDER)), Operation.SECRET_NAMES,
        ReservedPaths.SECRETS);
    String after = "";
    int pages = 0;
    do {
      Call call = new Call(new Permissions(authorizer, access, ""), "id", ReadMode.DEFAULT,
          Instant.now().plusSeconds(9));
      SecretNames.Page page = names.find(call, new SecretNames.Query("canary", true, "", false, after, 10)).value();
      assertThat(page.names()).isEmpty();
      assertThat(page.next()).doesNotContain("canary");
      if (!page.next().isEmpty()) {
        assertCipherRejects(node, page.next().replaceFirst("^[^\\w-]+", ""));
      }
      after = page.next();
      pages++;
    } while (!after.isEmpty());
    assertThat(pages).isEqualTo(3);
  }

  @Test
  void cipherAndAuditCursorsShareNoKey(TestCluster cluster) throws Exception {
    NexusNode node = cluster.node(cluster.leader());
    AuditCaller auditor = new AuditCaller(cluster, TestCluster.SUPERUSER);
    assertCipherRejects(node, auditor.query("{'limit':1}").next());
    String forged = Base64.getUrlEncoder()
        .encodeToString(CipherKeyAccess.of(node.store()).keys(0).encrypt(new byte[20]));
    assertThat(auditor.post(AuditEndpoints.AUDIT_QUERY.target(), "{'after':'" + forged + "'}").status()).isEqualTo(400);
  }

  private static void assertCipherRejects(NexusNode node, String cursor) {
    assertThat(cursor).isNotEmpty();
    assertThat(CipherKeyAccess.of(node.store()).keys(0).decrypt(Base64.getUrlDecoder().decode(cursor), 0)).isEmpty();
  }

  @Test
  void pointInTimeListingSkipsNewerSecretsWithoutUsingScanLimit(TestCluster cluster) throws Exception {
    for (String name : List.of("b", "e")) {
      ok(WRITE, "{'path':'earlier/" + name + "','values':{}}");
    }
    NexusNode node = cluster.node(cluster.leader());
    LogPosition then = node.store().state().position();
    for (String name : List.of("a", "c", "d", "f")) {
      ok(WRITE, "{'path':'earlier/" + name + "','values':{}}");
    }
    SecretNames names = new SecretNames(node.store(),
        new LogReader(node.store(), node.raft()::confirmRead, Instant::now),
        new MetadataReader(node.store(), Instant::now), 1, 1);
    Authorizer authorizer = new Authorizer(cluster.roles, node.store().policies()::findAllowingPolicy,
        node.store().tenants()::number);
    Access access = new Access(authorizer.principal(SpiffeId.parse(TestCluster.SUPERUSER)), Operation.SECRET_NAMES,
        ReservedPaths.SECRETS);
    ReadMode mode = new ReadMode(Consistency.LINEARIZABLE,
        new AsOf.At(new Position(then.clusterEpoch(), then.sequence())));
    String after = "";
    for (List<String> expected : List.of(List.of("earlier/b"), List.of("earlier/e"), List.<String>of())) {
      Call call = new Call(new Permissions(authorizer, access, ""), "id", mode, Instant.now().plusSeconds(9));
      SecretNames.Page page = names.find(call, new SecretNames.Query("earlier/", true, "", false, after, 10)).value();
      assertThat(page.names()).map(SecretNames.Name::path).isEqualTo(expected);
      after = page.next();
    }
    assertThat(after).isEmpty();
  }

  @Test
  void deletedSecretIsUnlistedAndDescribedAsRestorable() throws Exception {
    ok(WRITE, "{'path':'gone/a','values':{'k':'1'}}");
    ok(WRITE, "{'path':'gone/a','values':{'k':'2','j':'3'}}");
    assertThat(ok(DELETE, "{'path':'gone/a'}")).isEqualTo("{'currentVersion':0}");
    assertThat(ok(DELETE, "{'path':'gone/a','all':true}")).isEqualTo("{'currentVersion':0}");
    assertThat(ok(NAMES, "{'prefix':'gone/'}")).isEqualTo("{'names':[],'next':''}");
    assertThat(ok(NAMES, "{'prefix':'gone/','withDeleted':true}"))
        .isEqualTo("{'names':[{'path':'gone/a','deleted':true}],'next':''}");
    assertThat(ok(DETAILS, "{'path':'gone/a'}")).contains("'currentVersion':0", "'version':2,'state':'deleted'",
        "'restorable':true", "'writtenBy':'" + TestCluster.SUPERUSER + "'", "'keys':['j','k']");
    assertThat(ok(UNDELETE, "{'path':'gone/a','versions':[1]}")).isEqualTo("{'currentVersion':0}");
    assertThat(ok(DESTROY, "{'path':'gone/a','all':true}")).isEqualTo("{'currentVersion':0}");
    assertThat(ok(DETAILS, "{'path':'gone/a'}")).contains("'state':'destroyed'").doesNotContain("'restorable':true");
    assertThat(ok(NAMES, "{'prefix':'gone/','withDeleted':true}")).isEqualTo("{'names':[],'next':''}");
  }

  @Test
  void deleteUndeleteAndDestroyHonorCas() throws Exception {
    ok(WRITE, "{'path':'cas/d','values':{'k':'1'}}");
    ok(WRITE, "{'path':'cas/d','values':{'k':'2'}}");
    for (String target : List.of(DELETE, UNDELETE, DESTROY)) {
      Response response = pilot.post(target, "{\"path\":\"cas/d\",\"cas\":1}");
      assertThat(response.status()).isEqualTo(409);
      assertThat(response.header("X-Spike-Current-Version")).isEqualTo("2");
    }
    assertThat(ok(DELETE, "{'path':'cas/d','cas':2}")).isEqualTo("{'currentVersion':0}");
  }
}
