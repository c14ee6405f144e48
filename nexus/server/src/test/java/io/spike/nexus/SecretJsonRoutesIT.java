package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Limits;
import io.spike.api.Routes;
import io.spike.nexus.RawHttps.Response;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** The native routes for typed JSON and for a secret's own metadata, through a follower. */
@ExtendWith(SharedCluster.class)
class SecretJsonRoutesIT {

  private static final String READ = Routes.SECRETS_JSON_READ;
  private static final String WRITE = Routes.SECRETS_JSON_WRITE;
  private static final String READ_METADATA = Routes.SECRETS_METADATA_READ;
  private static final String WRITE_METADATA = Routes.SECRETS_METADATA_WRITE;
  private static final String DOCUMENT = "{'z':1.10,'big':12345678901234567890123,'a':{'list':[1e3,null,true,'} \\u00e4']}}";

  private RawHttps pilot;

  @BeforeEach
  void client(TestCluster cluster) {
    pilot = cluster.client(cluster.follower(), TestCluster.SUPERUSER);
  }

  private Response post(String target, String body, String... headers) throws Exception {
    return pilot.post(target, body.replace('\'', '"'), headers);
  }

  private String ok(String target, String body, String... headers) throws Exception {
    Response response = post(target, body, headers);
    assertThat(response.status()).as(response.body() + response.header("X-Spike-Message")).isEqualTo(200);
    return response.body().replace('"', '\'');
  }

  @Test
  void jsonValuesRoundTripExactlyAndReadAsStringsOnLegacyRoute() throws Exception {
    ok(WRITE, "{'path':'typed/a', 'data': " + DOCUMENT.replace(",", " ,\n") + " , 'cas':0}");

    assertThat(ok(READ, "{'path':'typed/a'}")).isEqualTo("{'version':1,'data':" + DOCUMENT + "}");
    assertThat(ok("/v1/store/secrets?action=get", "{'path':'typed/a'}")).startsWith("{'data':{'z':'1.10',");
    assertThat(post(WRITE, "{'path':'typed/a','data':{},'cas':0}").status()).isEqualTo(409);
    assertThat(ok(WRITE, "{'path':'typed/a','data':{'z':0}}")).contains("'lostKeys':['a','big']");
    ok(Routes.SECRETS_WRITE, "{'path':'typed/a'}");
    assertThat(ok(READ, "{'path':'typed/a'}")).isEqualTo("{'version':3,'data':null}");
    assertThat(ok(READ, "{'path':'typed/a','version':1}")).contains(DOCUMENT);
  }

  @Test
  void patchMergesNestedObjectsAndRemovesNulls() throws Exception {
    ok(WRITE, "{'path':'typed/patch','data':{'db':{'port':5432,'tls':false},'old':1}}");

    assertThat(ok(WRITE, "{'path':'typed/patch','patch':true,'data':{'db':{'tls':true},'old':null,'none':null}}"))
        .contains("'lostKeys':[],'missingKeys':['none']");
    assertThat(ok(READ, "{'path':'typed/patch'}")).isEqualTo("{'version':2,'data':{'db':{'port':5432,'tls':true}}}");
  }

  @Test
  void invalidRequestsWriteNothing() throws Exception {
    for (String rest : List.of("", ",'values':{'a':'1'}", ",'data':[1]", ",'data':null,'patch':true",
        ",'data':{'a':'" + "x".repeat(Limits.MAX_VALUE_BYTES) + "'}")) {
      assertThat(post(WRITE, "{'path':'typed/bad'" + rest + "}").status()).isEqualTo(400);
    }
    for (String rest : List.of("", ",'max_versions':1", ",'maxVersions':-1", ",'maxVersions':4294967297",
        ",'deleteVersionAfter':'-1h'", ",'customMetadata':{'k':''}",
        ",'customMetadata':{'k':'v'},'removedCustomMetadata':['k']")) {
      assertThat(post(WRITE_METADATA, "{'path':'typed/bad'" + rest + "}").status()).as(rest).isEqualTo(400);
    }
    assertThat(post(READ_METADATA, "{'path':'typed/bad'}").status()).isEqualTo(404);
  }

  @Test
  void metadataUpdateChangesOnlyNamedSettings() throws Exception {
    assertThat(ok(WRITE_METADATA, "{'path':'typed/meta','maxVersions':2,'casRequired':true,"
        + "'deleteVersionAfter':'90m','customMetadata':{'a':'1','b':'2'}}")).contains("has no current version");
    assertThat(post(WRITE, "{'path':'typed/meta','data':{}}").status()).isEqualTo(400);
    ok(WRITE, "{'path':'typed/meta','data':{},'cas':0}");
    assertThat(ok(Routes.SECRETS_DETAILS, "{'path':'typed/meta'}")).contains("'expiryTime'");

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(ok(WRITE_METADATA, "{'path':'typed/meta','casRequired':false,'customMetadata':{'c':'3'},"
          + "'removedCustomMetadata':['a']}", "X-Spike-Request-Id: one-update")).isEqualTo("{'warnings':[]}");
    }

    assertThat(post(WRITE_METADATA, "{'path':'typed/meta','maxVersions':3}", "X-Spike-Request-Id: one-update").status())
        .isNotEqualTo(200);
    assertThat(ok(READ_METADATA, "{'path':'typed/meta'}"))
        .startsWith("{'currentVersion':1,'newestVersion':1,'settings':{'maxVersions':2,"
            + "'casRequired':false,'deleteVersionAfter':'1h30m0s','customMetadata':{'b':'2','c':'3'}},");
  }

  @Test
  void metadataWriteWarnsWhenTenantDefaultsOverrideSecretSettings() throws Exception {
    ok(WRITE, "{'path':'tenants/typed/a','data':{}}");
    post("/v1/typed/secret/config", "{'max_versions':20,'cas_required':true,'delete_version_after':'1h'}");

    assertThat(ok(WRITE_METADATA,
        "{'path':'tenants/typed/a','maxVersions':2,'casRequired':false,'deleteVersionAfter':'0'}"))
        .contains("still requires check-and-set", "limit of 20 versions", "lifetime of 1h0m0s");
    assertThat(ok(READ_METADATA, "{'path':'tenants/typed/a'}"))
        .contains("{'maxVersions':2,'casRequired':false,'deleteVersionAfter':'','customMetadata':{}}");
  }
}
