package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.api.Position;
import io.spike.api.wire.TenantRestoreCodecs;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Paths that no new secret may have, and existing secrets that have one. */
@ExtendWith(SharedCluster.class)
class NewSecretPathsIT {

  private static final String PUT = "/v1/store/secrets";
  private static final String RESTORE = "/v1/tenants/restore";
  private static final String WRITE = "/v1/secrets/write";

  private RawHttps admin;

  @BeforeEach
  void client(TestCluster cluster) {
    admin = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private Response post(String target, String path, String fields) throws Exception {
    return admin.post(target, ("{'path':'" + path + "'" + fields + "}").replace('\'', '"'));
  }

  private List<Response> nativeWrites(String path) throws Exception {
    return List.of(post(PUT, path, ",'values':{'k':'1'}"), post(WRITE, path, ",'values':{'k':'2'}"),
        post("/v1/secrets/json/write", path, ",'data':{'k':3}"),
        post("/v1/secrets/metadata/write", path, ",'maxVersions':8"),
        post("/v1/secrets/typed/write", path, ",'attributes':{'type':'raw'},'data':{'k':'4'}"));
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"' tenants/padded/x'|white space", "'padded/x '|white space",
      "tenants /padded/x|white space", "tenants/padded/ x|white space", "padded/x\u00a0|white space",
      "\ufeffpadded/x|white space", "tenants//padded/x|tenants/<name>", "//tenants/padded/x|tenants/<name>"})
  void newPathWithPaddingOrAmbiguousTenantIsRejectedOnNativeApi(String path, String cause, TestCluster cluster)
      throws Exception {
    assertThat(nativeWrites(path)).allSatisfy(response -> {
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.header(Headers.MESSAGE)).contains(cause);
    });
    assertThat(post(WRITE, path, ",'patch':true,'values':{'k':'1'}").status())
        .isEqualTo(path.contains("//") ? 400 : 404);
    assertThat(post("/v1/secrets/details", path, "").status()).isEqualTo(path.contains("//") ? 400 : 404);
    assertThat(cluster.node(cluster.leader()).store().tenants().number("padded")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"padded//y", "/padded", "%20padded/y", "padded/y%20"})
  void newPathWithPaddingOrEmptySegmentIsRejectedOnVaultApi(String path) throws Exception {
    for (String route : List.of("data", "metadata")) {
      Response response = admin.post("/v1/secret/" + route + "/" + path, "{\"data\":{\"k\":\"1\"},\"max_versions\":3}");
      assertThat(response.status()).isEqualTo(400);
      assertThat(response.body()).contains("new secret");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"tenants/kept-paths/ a ", "tenants/kept-paths/a//b"})
  void existingSecretWithNowInvalidPathStaysUsable(String path) throws Exception {
    assertThat(post("/v1/operator/import", path, ",'version':1,'createdTime':'2026-01-01T00:00:00Z',"
        + "'secretCreatedTime':'2026-01-01T00:00:00Z','values':{'k':'0'}").status()).isEqualTo(200);

    assertThat(nativeWrites(path)).extracting(Response::status).containsOnly(200);
    assertThat(post(WRITE, path, ",'patch':true,'values':{'j':'5'}").status()).isEqualTo(200);
    assertThat(post(PUT + "?action=get", path, "").body()).contains("\"k\":\"4\"", "\"j\":\"5\"");
    Response vault = admin.post("/v1/secret/data/" + path.replace(" ", "%20"), "{\"data\":{\"k\":\"6\"}}");
    assertThat(vault.status()).isEqualTo(200);
    String to = ",'to':'" + post(PUT + "?action=get", path, "").header(Headers.POSITION) + "'";
    assertThat(post("/v1/secrets/delete", path, ",'all':true").status()).isEqualTo(200);
    Position seen = TenantRestoreCodecs.ANSWER.decode(post(RESTORE, path, to + ",'dryRun':true").bytes()).seen();
    assertThat(post(RESTORE, path, to + ",'seen':'" + seen + "'").status()).isEqualTo(200);
    assertThat(post(PUT + "?action=get", path, "").body()).contains("\"k\":\"6\"");
    assertThat(post(WRITE, path, ",'values':{}").status()).isEqualTo(200);
  }

  @Test
  void emptySegmentIsAcceptedOnlyFromGoClients() throws Exception {
    for (String path : List.of("/slashed/a", "slashed/a/", "slashed//a")) {
      assertThat(post(WRITE, path, ",'values':{}").status()).isEqualTo(400);
      assertThat(post("/v1/secrets/metadata/write", path, ",'maxVersions':8").status()).isEqualTo(400);
      assertThat(post("/v1/secrets/typed/write", path, ",'attributes':{'type':'raw'}").status()).isEqualTo(400);
      assertThat(post(PUT, path, ",'values':{}").status()).isEqualTo(200);
    }
    assertThat(post(WRITE, "slashed/inner space", ",'values':{}").body()).contains("\"version\":1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"doubled//x", "tenants/doubled//x", "doubled/https://example.org"})
  void doubleSlashOfGoClientIsKept(String path) throws Exception {
    assertThat(nativeWrites(path)).extracting(Response::status).containsOnly(200);
    assertThat(post(PUT + "?action=get", path, "").body()).contains("\"k\":\"4\"");
    assertThat(post(PUT + "?action=get", path.replace("//", "/"), "").status()).isEqualTo(404);
  }
}
