package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.nexus.RawHttps.Response;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** A version past its {@code delete_version_after} counts as deleted on every route. */
@ExtendWith(SharedCluster.class)
class ExpiredVersionIT {

  private static final String READER = TestCluster.OUTSIDER + "/ended";
  private static final String GET = "/v1/store/secrets?action=get";
  private static final String WRITE = "/v1/secrets/write";

  private RawHttps superuser;
  private RawHttps reader;

  @BeforeEach
  void clients(TestCluster cluster) throws Exception {
    superuser = cluster.client(cluster.leader(), TestCluster.SUPERUSER);
    reader = cluster.client(cluster.leader(), READER);
    assertThat(superuser.post("/v1/acl/policy", "{\"name\":\"ended\",\"spiffeidPattern\":\"^" + READER
        + "$\",\"pathPattern\":\"^ended/\",\"permissions\":[\"read\",\"write\"]}").status()).isEqualTo(200);
  }

  /** Writes a version and waits for it to expire. Returns the position of the write. */
  private String writeExpired(String path) throws IOException {
    assertThat(superuser.text("PUT", "/v1/secret/metadata/" + path, "{\"delete_version_after\":\"1ms\"}").status())
        .isEqualTo(204);
    Response written = superuser.post(WRITE, "{\"path\":\"" + path + "\",\"values\":{\"old\":\"1\"}}");
    assertThat(written.status()).isEqualTo(200);
    TestCluster.await("the version has expired", () -> {
      try {
        return reader.post(GET, "{\"path\":\"" + path + "\"}").status() == 404;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
    return written.header("X-Spike-Position");
  }

  @Test
  void pointInTimeReadOfExpiredVersionRequiresSuperuser() throws Exception {
    String asOf = "X-Spike-As-Of: " + writeExpired("ended/then");
    assertThat(reader.post(GET, "{\"path\":\"ended/then\"}", asOf).status()).isEqualTo(401);
    assertThat(superuser.post(GET, "{\"path\":\"ended/then\"}", asOf).body()).isEqualTo("{\"data\":{\"old\":\"1\"}}");
  }

  @Test
  void patchDoesNotReviveExpiredValues() throws Exception {
    writeExpired("ended/patched");
    for (String cas : new String[]{"", ",\"cas\":1"}) {
      Response patched = reader.post(WRITE,
          "{\"path\":\"ended/patched\",\"patch\":true,\"values\":{\"new\":\"2\"}" + cas + "}");
      assertThat(patched.status()).isEqualTo(404);
      assertThat(patched.header("X-Spike-Message"))
          .isEqualTo("the secret has no current version to patch; write or undelete it first");
    }
  }

  @Test
  void overwriteDoesNotReportKeysOfExpiredVersionAsDropped() throws Exception {
    writeExpired("ended/written");
    assertThat(reader.post(WRITE, "{\"path\":\"ended/written\",\"values\":{\"new\":\"2\"}}").body())
        .isEqualTo("{\"version\":2,\"lostKeys\":[],\"neighbours\":[]}");
  }

  @Test
  void expiredVersionIsDescribedAsDeleted() throws Exception {
    writeExpired("ended/told/a");
    String body = "{\"path\":\"ended/told/a\"}";
    for (RawHttps caller : new RawHttps[]{superuser, reader}) {
      assertThat(caller.post("/v1/secrets/details", body).body()).contains("\"currentVersion\":0",
          "\"state\":\"deleted\",\"restorable\":true", "\"endedTime\":\"", "\"keys\":[]");
      assertThat(caller.post("/v1/secrets/names", "{\"prefix\":\"ended/told/\"}").body())
          .isEqualTo("{\"names\":[],\"next\":\"\"}");
      assertThat(caller.post("/v1/secrets/names", "{\"prefix\":\"ended/told/\",\"withDeleted\":true}").body())
          .isEqualTo("{\"names\":[{\"path\":\"ended/told/a\",\"deleted\":true}],\"next\":\"\"}");
      assertThat(caller.post("/v1/store/secrets/metadata?action=get", body).status()).isEqualTo(404);
    }
    assertThat(reader.post(GET, "{\"path\":\"ended//told/a\"}").header("X-Spike-Neighbour"))
        .as("it is not suggested as a neighbour").isEmpty();
  }

  @Test
  void listingAppliesEachTenantsOwnVersionTtl() throws Exception {
    for (String tenant : new String[]{"ended-1", "ended-2", "ended-3"}) {
      String lifetime = tenant.equals("ended-2") ? "1h" : "1ms";
      assertThat(superuser.text("POST", "/v1/secret/config", "{\"delete_version_after\":\"" + lifetime + "\"}",
          "X-Vault-Namespace: " + tenant).status()).isEqualTo(204);
      for (String name : new String[]{"a", "b"}) {
        assertThat(superuser.post(WRITE, "{\"path\":\"tenants/" + tenant + "/" + name + "\",\"values\":{}}").status())
            .isEqualTo(200);
      }
    }
    TestCluster.await("the secrets of two tenants have expired", () -> {
      try {
        return superuser.post("/v1/secrets/names", "{\"prefix\":\"tenants/ended-\",\"deep\":true}").body()
            .equals("{\"names\":[{\"path\":\"tenants/ended-2/a\"},{\"path\":\"tenants/ended-2/b\"}],\"next\":\"\"}");
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    });
  }

  @Test
  void deleteDoesNotReportExpiredVersionAsCurrent() throws Exception {
    writeExpired("ended/current");
    assertThat(superuser.post("/v1/secrets/delete", "{\"path\":\"ended/current\"}").body())
        .isEqualTo("{\"currentVersion\":0}");
  }
}
