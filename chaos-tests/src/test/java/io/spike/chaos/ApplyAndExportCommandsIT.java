package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.PutPolicyRequest;
import io.spike.api.ReadJsonResponse;
import io.spike.api.TenantRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.wire.JsonText;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeClient;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike apply}, {@code spike export} and the flags for typed secrets, on a real cluster. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
class ApplyAndExportCommandsIT {

  private static final String READER = "spiffe://spike.ist/workload/tree-reader";
  private static final String EXPIRED = "{'type':'raw','value':'old','expirationDate':'2020-01-01T00:00:00Z'}";
  private static final String BOUND = "{'type':'workload','value':'mine','spiffeId':'spiffe://spike.ist/shop'}";
  private static final List<String> SPECIAL_TEXTS = List.of("\"", "\\", "'", "$(id)", "<&>", "ü", "🔑", "\u2028",
      "\ufeff",
      " ",
      "{", "]", ":", ",", "%2F", "null", "007", "\\u0041");

  private static ProcessCluster cluster;
  private static ProcessCluster.Client admin;
  private static SpikeClient client;
  private static Map<String, String> environment;
  @TempDir
  private Path directory;

  @BeforeAll
  static void connect(ProcessCluster shared) throws IOException {
    cluster = shared;
    admin = shared.client();
    client = admin.spike();
    environment = shared.environment();
  }

  @AfterAll
  static void disconnect() {
    admin.close();
  }

  private static Spike.Result spike(String command) {
    return InProcessCli.run(environment, command.split(" "));
  }

  private static Spike.Result asProcess(String command) {
    return Spike.run(environment, command.split(" "));
  }

  private static Spike.Result asReader(String command) {
    return InProcessCli.runAs(cluster, READER, command.split(" "));
  }

  private static void allowReader(String tenant) {
    client.putPolicy(new PutPolicyRequest(tenant, "^" + READER + "$", "^tenants/" + tenant + "/.*$", List.of("read"),
        OptionalLong.empty()));
  }

  private Path file(String content) throws IOException {
    return Files.writeString(Files.createTempFile(directory, "tree", ".json"), content);
  }

  /** A file with these global secrets in the cluster prod. */
  private Path file(String tenant, String secrets) throws IOException {
    return file(("{'tenants':{'" + tenant + "':{'clusters':{'prod':{'global_secrets':{" + secrets + "}}}}}}")
        .replace('\'', '"'));
  }

  private static String folder(String tenant) {
    return "tenants/" + tenant + "/clusters/prod/global_secrets/";
  }

  @Test
  void randomSecretsWithSpecialCharactersSurviveApplyAndExport() throws Exception {
    Random random = new Random(37);
    String clusters = object(2, c -> quote(c + text(random) + c) + ":{\"namespaces\":"
        + object(2, n -> quote(n + text(random) + n) + ":{\"secrets\":" + secrets(random) + "}")
        + ",\"global_secrets\":"
        + secrets(random) + "}");
    String tree = "{\"tenants\":{\"tree-first\":{\"clusters\":" + clusters + "}}}";

    assertThat(asProcess("apply -f " + file(tree)).orFail().out().lines()).hasSize(36)
        .allMatch(line -> line.endsWith(" created"));
    String exported = asProcess("export --tenant tree-first").orFail().out();
    assertThat(parse(exported).isEquivalent(parse(tree))).as("%s\nis the export of\n%s", exported, tree).isTrue();
    assertThat(asProcess("apply --prune --dry-run -f " + file(exported)).status()).isZero();

    String renamed = exported.replace("tree-first", "tree-second");
    asProcess("apply -f " + file(renamed)).orFail();
    assertThat(asProcess("export --tenant tree-second").orFail().out()).isEqualTo(renamed);
  }

  private static RawJson parse(String json) throws Exception {
    return RawJson.parse(json.getBytes(StandardCharsets.UTF_8));
  }

  private static String secrets(Random random) {
    return object(6, i -> {
      boolean bound = random.nextBoolean();
      String value = random.nextBoolean()
          ? quote(text(random) + "\r\n\t\0")
          : object(random.nextInt(3), k -> quote(k + text(random)) + ":" + List
              .of(quote(text(random)), "1.10", "null", "[true,{" + quote(text(random)) + ":1e400}]")
              .get(random.nextInt(4)));
      return quote(i + text(random) + i) + ":{\"type\":\"" + (bound ? "workload" : "raw") + "\",\"value\":" + value
          + ",\"metadata\":{\"labels\":" + object(random.nextInt(3), k -> "\"example.org/l" + k + "\":\"v\"")
          + ",\"annotations\":" + object(random.nextInt(3), k -> "\"a" + k + "\":" + quote(text(random) + "\n"))
          + ",\"creationTimestamp\":" + time(random, 0) + ",\"lastUpdated\":" + time(random, 0) + "}"
          + (bound ? ",\"spiffeId\":\"spiffe://spike.ist/shop\"" : "")
          + (random.nextBoolean() ? ",\"notBefore\":" + time(random, 0) : "")
          + (random.nextBoolean() ? ",\"expirationDate\":" + time(random, 1L << 32) : "") + "}";
    });
  }

  private static String object(int size, IntFunction<String> member) {
    return IntStream.range(0, size).mapToObj(member).collect(Collectors.joining(",", "{", "}"));
  }

  private static String text(Random random) {
    return random.ints(random.nextInt(5), 0, SPECIAL_TEXTS.size()).mapToObj(SPECIAL_TEXTS::get)
        .collect(Collectors.joining());
  }

  /** Up to 136 years after {@code from}. The nanoseconds are odd, because an export omits trailing zeros. */
  private static String time(Random random, long from) {
    return quote(Instant.ofEpochSecond(from + random.nextLong(1L << 32), random.nextInt(1_000_000_000) | 1).toString());
  }

  private static String quote(String text) {
    return new String(JsonText.string(text), StandardCharsets.UTF_8);
  }

  @Test
  @Tag("packaging")
  void applyWritesOnlyDifferencesAndRestoresPrunedSecrets() throws IOException {
    String at = folder("tree-drift");
    Path first = file("tree-drift", "'a':{'type':'raw','value':{'x':1,'y':'<'}},'b':{'type':'raw','value':'one'},"
        + "'c':{'type':'raw','value':'same'},'d':" + EXPIRED);
    spike("apply -f " + first).orFail();
    client.put("tenants/tree-drift/clusters/test/global_secrets/d", null);
    String before = String.valueOf(client.position());
    client.put("tenants/tree-drift/clusters/prod/other", null);
    Path second = file("tree-drift", "'a':{'type':'raw','value':{'y':'\\u003c','x':1},'metadata':{'labels':{'k':'v'}}},"
        + "'b':{'type':'kubernetes','value':'two'},"
        + "'c':{'type':'raw','value':{'value':'same'},'metadata':{'lastUpdated':'2001-01-01T00:00:00'}}");

    Spike.Result drift = spike("apply --prune --dry-run -f " + second);
    assertThat(drift.status()).isEqualTo(10);
    assertThat(drift.out().replace(at, "")).isEqualTo("""
        a configured (dry run): metadata.labels
        b configured (dry run): type, value
        c unchanged (dry run)
        d pruned (dry run)
        """);
    assertThat(drift.err()).contains("not pruning 1 secret outside the hierarchy");
    assertThat(spike("apply --prune -f " + second).out().replace(at, ""))
        .isEqualTo("a configured\nb configured\nc unchanged\nd pruned\n");
    assertThat(List.of("a", "b", "c", "d")).map(name -> client.readMetadata(at + name).currentVersion())
        .containsExactly(1L, 2L, 1L, 0L);
    try (ReadJsonResponse stored = client.readJson(at + "b", 0)) {
      assertThat(stored.data()).asString().isEqualTo("{\"value\":\"two\"}");
    }

    Path out = directory.resolve("past.json");
    assertNothingExported(spike("export --tenant tree-drift"), 5, "1 secret", "'spike export tenants/tree-drift/'");
    spike("export --tenant tree-drift --as-of " + before + " -o " + out).orFail();
    assertThat(Files.getPosixFilePermissions(out)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
    assertThat(spike("apply -f " + out).out().replace(at, "")).isEqualTo(
        "a configured\nb configured\nc unchanged\nd created\ntenants/tree-drift/clusters/test/global_secrets/d unchanged\n");
  }

  @Test
  @Tag("packaging")
  void failedApplyReportsProgressAndCanResume() throws IOException {
    client.tenants().create(new TenantRequest("tree-quota", null, null, Map.of("secrets", 1L), null, "", List.of()));
    Path file = file("tree-quota", "'a':{'type':'raw','value':''},'b':{'type':'raw','value':''}");

    Spike.Result stopped = spike("apply -f " + file);
    assertThat(stopped.status()).isEqualTo(7);
    assertThat(stopped.out()).hasLineCount(1).endsWith(" created\n");
    assertThat(stopped.err()).contains("was not created", "Stopped after 1 of 2 changes");

    client.tenants().update(new TenantRequest("tree-quota", null, null, Map.of("secrets", 0L), null, "", List.of()));
    assertThat(spike("apply -f " + file).orFail().out()).contains(" created\n", " unchanged\n");
  }

  @Test
  @Tag("packaging")
  void exportFailsWithoutOutputIfAnySecretIsUnreadable() throws IOException {
    client.put(folder("tree-whole") + "valid", null);
    allowReader("tree-whole");
    assertThat(asReader("export --tenant tree-whole").orFail().out()).contains("\"valid\"");

    spike("apply -f " + file("tree-whole", "'old':" + EXPIRED)).orFail();
    assertNothingExported(asReader("export --tenant tree-whole"), 3, "old: ", "expired at 2020", "write permission");
    assertNothingExported(spike("export --tenant tree-whole --cluster typo"), 4, "No secrets");
    client.tenants().seal("tree-whole");
    try {
      assertNothingExported(spike("export"), 6, "tenants/tree-whole/", "sealed", "use --tenant");
      assertNothingExported(spike("export /"), 6, "tenants/tree-whole/", "sealed", "narrower folder");
      assertThat(spike("apply --prune --dry-run -f " + file("folder: /\nsecrets: {}")).status()).isEqualTo(6);
      assertThat(asReader("apply --prune -f " + file("tree-whole", "")).err()).contains("tree-whole", "sealed");
    } finally {
      client.tenants().unseal("tree-whole");
    }
  }

  @Test
  @Tag("packaging")
  void exportOmitsExpiredVersion() {
    String at = folder("tree-lifetime");
    client.put(at + "lasting", null);
    allowReader("tree-lifetime");
    client.writeMetadata(
        new WriteMetadataRequest(at + "brief", null, null, "1s", Map.of(), List.of(), List.of(), List.of()));
    client.put(at + "brief", null);
    await().atMost(Duration.ofSeconds(30)).until(() -> client.readMetadata(at + "brief").currentVersion() == 0);

    assertThat(List.of(asReader("export --tenant tree-lifetime"), spike("export --tenant tree-lifetime")))
        .allSatisfy(export -> assertThat(export.orFail().out()).contains("lasting").doesNotContain("brief"));
  }

  @Test
  @Tag("packaging")
  void applyRecreatesDeletedSecretWithEmptyAndOverlongKeyNames() throws IOException {
    String path = folder("tree-keys") + "a";
    String json = "{\"\":1,\"a\\tb\":2,\"" + "k".repeat(251) + "\":{\"" + "k".repeat(50_001) + "\":3}}";
    client.writeJson(new WriteJsonRequest(path, json.getBytes(StandardCharsets.UTF_8), false, OptionalLong.empty()));
    Path exported = file(spike("export --tenant tree-keys").orFail().out());
    client.put(path, null);
    client.delete(path, List.of(2L));

    assertThat(spike("apply -f " + exported).orFail().out()).isEqualTo(path + " created\n");
    try (ReadJsonResponse stored = client.readJson(path, 3)) {
      assertThat(stored.data()).asString().isEqualTo(json);
    }
    assertThat(spike("apply --dry-run -f " + exported).status()).isZero();
  }

  @Test
  @Tag("packaging")
  void folderRoundTripsAsYamlAndPruneStaysInsideIt() throws IOException {
    String at = "tenants/tree-flat/";
    List<String> kept = List.of(at + "spike-rotator/pending", "tenants/tree-flat-2/a");
    kept.forEach(path -> client.put(path, null));
    client.put(at + "old/a", null);
    String yaml = """
        folder: tenants/tree-flat/
        secrets:
          db/creds:
            value:
              user: "no"
              port: 5432
          key:
            type: workload
            valueJson: '{"ratio":1.10}'
            spiffeId: spiffe://spike.ist/shop
        """;

    Spike.Result applied = spike("apply --prune --yes -f " + file("\ufeff" + yaml.replace("\n", "\r\n"))).orFail();
    assertThat(applied.out().replace(at, "")).isEqualTo("db/creds created\nkey created\nold/a pruned\n");
    assertThat(applied.err()).contains("lists none: " + at + "old/;", "not pruning 1 secret in spike-rotator/");
    assertThat(kept).allMatch(path -> client.readMetadata(path).currentVersion() == 1);
    Path out = directory.resolve("flat.yaml");
    assertThat(spike("export tenants/tree-flat -o " + out).orFail().err())
        .contains("not exporting 1 secret in spike-rotator/");
    assertThat(out).hasContent(yaml);

    Spike.Result untyped = spike("apply -f " + file("folder: " + at + "\nsecrets: {key: {value: a}}"));
    assertThat(untyped.status()).isEqualTo(1);
    assertThat(untyped.err()).contains("has the type workload", "Nothing was changed");
    assertNothingExported(spike("export --tenant tree-flat"), 5, "2 secrets outside", "'spike export " + at + "'");
  }

  @Test
  @Tag("packaging")
  void folderExportThroughPoliciesIsPartial() {
    client.put("tenants/tree-policy/team/a", null);
    allowReader("tree-policy");

    assertPartial(asReader("export tenants/tree-policy"));
  }

  @Test
  @Tag("packaging")
  void pruneRefusesHierarchyExportedThroughPolicies() throws IOException {
    String at = folder("tree-hidden");
    client.put(at + "shown", null);
    client.put(at + "hidden", null);
    client.putPolicy(new PutPolicyRequest("tree-hidden", "^" + READER + "$", "^" + at + "shown$", List.of("read"),
        OptionalLong.empty()));
    Path exported = file(asReader("export --tenant tree-hidden").orFail().out());

    Spike.Result pruned = spike("apply --prune --yes -f " + exported);
    assertThat(client.readMetadata(at + "hidden").currentVersion()).isEqualTo(1);
    assertThat(pruned.status()).isEqualTo(1);
    assertThat(pruned.err()).contains("partial");
    assertThat(spike("apply -f " + exported).orFail().out()).isEqualTo(at + "shown unchanged\n");
  }

  @Test
  @Tag("packaging")
  void pilotExportIsPartialOnlyBeyondItsScope() {
    client.put("tenants/tree-scope/team/a", null);
    String pilot = "spiffe://spike.ist/spike/pilot/scope/tenants/tree-scope/team";

    assertPartial(InProcessCli.runAs(cluster, pilot, "export", "tenants/tree-scope"));
    assertThat(InProcessCli.runAs(cluster, pilot, "export", "tenants/tree-scope/team").orFail().out())
        .doesNotContain("partial");
  }

  private static void assertPartial(Spike.Result export) {
    assertThat(export.orFail().out()).contains("\"partial\": true", "team/a");
  }

  @Test
  @Tag("packaging")
  void applyWarnsAboutInvalidTlsAndRegistryData() throws IOException {
    String typed = "{'type':'kubernetes','metadata':{'annotations':{'spike.ist/secret-type':'kubernetes.io/%s'}},'value':%s}";
    String at = folder("tree-warning");

    Spike.Result applied = spike("apply -f " + file("tree-warning",
        "'tls':" + typed.formatted("tls", "{'tls.crt':'hunter2','tls.key':'hunter2'}") + ",'registry':"
            + typed.formatted("dockerconfigjson", "{'.dockerconfigjson':'hunter2'}")))
        .orFail();

    assertThat(applied.out().replace(at, "")).isEqualTo("tls created\nregistry created\n");
    assertThat(applied.err()).contains(at + "tls: this version will be copied", "does not hold a PEM certificate",
        at + "registry: this version will not be copied").doesNotContain("hunter2");
  }

  private static void assertNothingExported(Spike.Result result, int status, String... reasons) {
    assertThat(result.status()).as(result.err()).isEqualTo(status);
    assertThat(result.out()).isEmpty();
    assertThat(result.err()).contains(reasons).contains("Nothing was exported");
  }

  @Test
  @Tag("packaging")
  void attributeFlagsLeaveOtherAttributesUnchanged() {
    String path = "tenants/tree-flags/key";
    spike("secret put " + path + " a=1 b=2 --type workload --spiffe-id " + READER
        + " --label app=shop --label old=x --not-before 2020-02-03 --expiration-date 20d").orFail();
    spike("secret metadata put " + path + " --remove-label old --annotation note=a=b --not-before none"
        + " --cas-required true").orFail();

    assertThat(spike("secret put " + path + " a=3 --label tier=web").err()).contains("requires check-and-set");
    assertThat(spike("secret put " + path + " a=3 --label tier=web --cas 2").status()).isEqualTo(5);
    assertThat(spike("secret put " + path + " a=3 --label tier=web --cas 1").orFail().err())
        .contains("version 2 drops these keys of the previous version: b");
    assertThat(spike("secret metadata get " + path).out())
        .contains("workload\n", READER, "Expiration Date", "app: shop\ntier: web\n", "note: a=b")
        .doesNotContain("Not Before");
    assertThat(spike("secret list tenants/tree-flags -l app=shop -l !old --type workload --expires-within 30d").out())
        .matches("PATH +TYPE +STATUS +EXPIRES +RENEW BY +LABELS\n" + path
            + " +workload +valid +\\S+Z +- +app=shop,tier=web\n");
    assertThat(spike("secret list tenants/tree-flags --expires-within 10d -f json").out()).isEqualTo("[]\n");
  }

  @Test
  @Tag("packaging")
  void movedSecretsKeepExpiryAndWorkloadRestrictionAndExplainDenials() throws IOException {
    String from = folder("tree-move");
    String to = "tenants/tree-move/moved/";
    spike("apply -f " + file("tree-move", "'bound':" + BOUND + ",'old':" + EXPIRED)).orFail();
    spike("secret metadata put " + from + "bound --max-versions 3").orFail();
    allowReader("tree-move");

    spike("secret move -r " + from + " " + to).orFail();

    assertThat(client.readMetadata(to + "bound").settings().maxVersions()).isEqualTo(3);
    assertThat(asReader("run " + to + "bound -- true").err()).contains(to + "bound", "bound to another workload");
    for (String command : List.of("get --paths ", "rollback -v 1 ")) {
      Spike.Result denied = spike("secret " + command + to + "old");
      assertThat(denied.status()).isEqualTo(3);
      assertThat(denied.err()).contains(to + "old", "expired at 2020-01-01");
    }
  }
}
