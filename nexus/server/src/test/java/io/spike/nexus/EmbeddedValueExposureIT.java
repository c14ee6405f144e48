package io.spike.nexus;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.AuditGap;
import io.spike.api.SecretUse;
import io.spike.api.SecretUsesAnswer;
import io.spike.testkit.ConfigCorpus;
import io.spike.testkit.ConfigCorpus.Config;
import java.net.URLEncoder;
import java.util.Base64;
import java.util.List;
import java.util.UUID;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Exposure finds a credential inside other text, for callers who may read both, and leaves out ordinary settings. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class EmbeddedValueExposureIT {

  private static final String PASSWORD = "p@ss:w/rd";
  private static final String ENCODED = URLEncoder.encode(PASSWORD, UTF_8);

  private final TestCluster cluster;

  EmbeddedValueExposureIT(TestCluster cluster) {
    this.cluster = cluster;
  }

  private static String values(String key, String text) {
    return "{'" + key + "':'" + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "'}";
  }

  private static String url(String password) {
    return "postgres://shop_a:" + password + "@db.internal:5432/shop";
  }

  private static String env(String password, String level) {
    return values("env", "DB_HOST=db.internal\nDB_USER=shop_a\nDB_PASSWORD=" + password + "\nLOG=" + level + "\n");
  }

  /** Each current row as its secret's name and the exposed keys. */
  private static List<String> rows(SecretUsesAnswer response) {
    return response.uses().stream().filter(use -> use.state() == SecretUse.State.CURRENT)
        .map(use -> use.path().substring(use.path().lastIndexOf('/') + 1)
            + (use.carried() == null ? "" : " " + use.carried().keys()))
        .toList();
  }

  private static List<String> debt(ExposureTenant tenant) throws Exception {
    return rows(tenant.pilot().uses("{}"));
  }

  private static List<String> reasons(SecretUsesAnswer response) {
    return response.gaps().stream().map(AuditGap::reason).toList();
  }

  @Test
  void allSevenCopiesOfPasswordAreListed() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-seven");
    tenant.leak("db", values("password", PASSWORD));
    tenant.put("exact", values("v", PASSWORD));
    tenant.put("nested", "{'v':'placeholder'}");
    tenant.pilot().ok("/v1/secret/data/" + tenant.path("nested"), "{'data':{'v':{'db':['" + PASSWORD + "']}}}");
    tenant.put("url", values("v", url(ENCODED)));
    tenant.put("env", env(PASSWORD, "info"));
    tenant.put("json", values("v", "{\"db\":{\"password\":\"" + PASSWORD.replace("/", "\\/") + "\"}}"));
    tenant.put("base64", values("v", Base64.getEncoder().encodeToString(PASSWORD.getBytes(UTF_8))));
    tenant.put("newline", values("v", PASSWORD + "\n"));
    tenant.put("longer", values("v", PASSWORD + "x"));

    List<String> expected = List.of("db", "exact [v]", "nested [v]", "url [v]", "env [env]", "json [v]", "base64 [v]",
        "newline [v]");
    assertThat(debt(tenant)).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(rows(tenant.pilot().uses("{'actor':'" + tenant.id("leaver") + "'}")))
        .containsExactlyInAnyOrderElementsOf(expected);
    assertThat(tenant.pilot().uses("{}").gaps()).isEmpty();
  }

  @Test
  void readerOfUrlKnowsSecretWithItsPassword() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-reverse");
    tenant.put("db", "{'username':'shop_a','password':'" + PASSWORD + "','port':'5432'}");
    tenant.leak("app", values("DATABASE_URL", url(ENCODED)));
    assertThat(debt(tenant)).containsExactlyInAnyOrder("app", "db [password]");
    assertThat(tenant.pilot().uses("{'path':'" + tenant.path("db") + "','copies':true}").uses())
        .anyMatch(use -> use.actor().equals(tenant.id("leaver")) && use.path().equals(tenant.path("db")));

    tenant.pilot().ok("/v1/secrets/delete", "{'path':'" + tenant.path("app") + "','all':true}");
    assertThat(debt(tenant)).containsExactly("db [password]");
  }

  @Test
  void storedPasswordIsFoundWhereTextDoesNotNameIt() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-unnamed");
    tenant.put("db", values("password", "correct horse battery"));
    tenant.leak("notes", values("text", "Log in as bob with correct horse battery and run the job."));
    assertThat(debt(tenant)).containsExactlyInAnyOrder("notes", "db [password]");
  }

  @Test
  void onlyChangeOfPasswordInTextIsRotation() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-edit");
    tenant.leak("url", values("url", url("sunshine")));
    tenant.leak("env", env("moonlight", "info"));
    tenant.put("url", values("url", url("sunshine") + "?connect_timeout=5"));
    tenant.put("env", env("moonlight", "debug"));
    assertThat(debt(tenant)).containsExactlyInAnyOrder("url [url]", "env [env]");

    tenant.put("url", values("url", url("raindrop")));
    tenant.put("env", env("snowfall", "info"));
    assertThat(debt(tenant)).isEmpty();
  }

  @Test
  void auditorGetsSameResponseWhateverTextContains() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-auditor");
    tenant.leak("db", env(PASSWORD, "info"));
    tenant.put("db", env("other", "warn"));
    tenant.put("copy", values("url", url("other")));
    SecretUsesAnswer withoutMatch = tenant.auditor().uses("{}");
    assertThat(reasons(withoutMatch)).containsExactly(AuditGap.TEXT_NOT_SEARCHED);
    assertThat(reasons(tenant.auditor().uses("{'copies':false}"))).containsExactly(AuditGap.TEXT_NOT_SEARCHED);

    tenant.put("db", env(PASSWORD, "warn"));
    tenant.put("copy", values("url", url(ENCODED)));
    assertThat(debt(tenant)).containsExactlyInAnyOrder("db [env]", "copy [url]");
    assertThat(tenant.auditor().uses("{}")).isEqualTo(withoutMatch);
  }

  @Test
  void textOfClosedTenantIsNotSearchedForSuperuser() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-open");
    ExposureTenant other = ExposureTenant.create(cluster, "text-closed");
    String password = UUID.randomUUID().toString();
    tenant.leak("db", values("password", password));
    other.put("copy", values("url", url(password)));
    String byLeaver = "{'actor':'" + tenant.id("leaver") + "'}";
    assertThat(rows(tenant.admin().uses(byLeaver))).contains("copy [url]");

    other.pilot().tenant("close", other.name());
    SecretUsesAnswer response = tenant.admin().uses(byLeaver);
    other.pilot().tenant("open", other.name());
    assertThat(rows(response)).containsExactly("db");
    assertThat(reasons(response)).contains(AuditGap.TEXT_NOT_SEARCHED);
  }

  @Test
  void matchesOnSettingsAreCountedAndListedOnRequest() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-noise");
    tenant.leak("dev",
        "{'port':'5432','log':'info','host':'db.internal','password':'letmein','region':'k3Jx9QmZ2pLw7Rt'}");
    tenant.put("port", "{'p':'5432'}");
    tenant.put("log", "{'level':'info','password':'unrelated'}");
    tenant.put("url", values("url", "postgres://db.internal/shop"));
    tenant.put("weak", "{'password':'letmein'}");
    tenant.put("innocent", "{'zone':'k3Jx9QmZ2pLw7Rt'}");
    assertThat(debt(tenant)).containsExactlyInAnyOrder("dev", "weak [password]", "innocent [zone]");
    assertThat(tenant.pilot().usesText("{}")).contains("\"settingMatches\":3");
    assertThat(rows(tenant.pilot().uses("{'allKeys':true}"))).hasSize(6).contains("port [p]", "log [level]",
        "url [url]");
    assertThat(tenant.pilot().usesText("{'allKeys':true}")).doesNotContain("settingMatches");
  }

  @Test
  void debtOfRealisticConfigurationsHasEveryCopyAndLittleNoise() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-corpus");
    List<Config> configs = ConfigCorpus.generate(6);
    List<Config> read = configs.subList(0, configs.size() / 4);
    for (int i = 0; i < configs.size(); i++) {
      assertThat(tenant.pilot().client().post("/v1/secret/data/" + tenant.path("app" + i),
          "{\"data\":" + configs.get(i).values() + "}").status()).isEqualTo(200);
    }
    tenant.grant("leaver", "app[^/]*");
    AuditCaller leaver = tenant.workload("leaver");
    for (int i = 0; i < read.size(); i++) {
      tenant.read(leaver, "app" + i);
    }
    tenant.revoke("leaver", "app[^/]*");

    List<String> copies = IntStream.range(read.size(), configs.size())
        .filter(i -> read.stream().anyMatch(configs.get(i)::sharesCredentialWith)).mapToObj(i -> tenant.path("app" + i))
        .toList();
    SecretUsesAnswer debt = tenant.pilot().uses("{}");
    List<String> listed = debt.uses().stream().filter(use -> use.source() != null).map(SecretUse::path).toList();
    System.out.printf("%d copies, %d rows, %d matches on settings%n", copies.size(), listed.size(),
        debt.settingMatches());
    assertThat(copies).isNotEmpty();
    assertThat(listed).containsAll(copies);
    assertThat(listed.size() - copies.size()).isLessThanOrEqualTo(listed.size() / 10);
    assertThat(debt.gaps()).isEmpty();
  }

  @Test
  void unchangedSettingsDoNotKeepRotatedSecretInDebt() throws Exception {
    ExposureTenant tenant = ExposureTenant.create(cluster, "text-rotated");
    tenant.leak("db", "{'username':'postgres','port':'5432','password':'postgres'}");
    tenant.leak("settings", "{'port':'8080'}");
    tenant.put("db", "{'username':'postgres','port':'5432','password':'rotated'}");
    assertThat(debt(tenant)).containsExactly("settings");
    assertThat(tenant.pilot().usesText("{}")).contains("\"settingMatches\":1");
    assertThat(rows(tenant.pilot().uses("{'allKeys':true}"))).contains("db [port, username]");
  }
}
