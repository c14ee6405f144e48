package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ListKeysRequest;
import io.spike.api.WriteJsonRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Comparing folders, copying chosen keys and searching key names. Each test has its own tenant, written as {@code @}. */
@ExtendWith(RealNexus.Shared.class)
class PromotionIT {

  private static final AtomicInteger TENANTS = new AtomicInteger();

  private final String tenant = "promotion-" + TENANTS.incrementAndGet();
  private final String root = "tenants/" + tenant;
  private final String userId = "spiffe://spike.ist/" + tenant;
  private final RealNexus nexus;
  private final List<String> policies = new ArrayList<>();

  PromotionIT(RealNexus nexus) {
    this.nexus = nexus;
  }

  @AfterEach
  void deletePolicies() {
    policies.forEach(name -> nexus.admin.deletePolicy(name, OptionalLong.empty()));
  }

  @Test
  void diffShowsKeysSideBySideWithoutValues() {
    put("staging/web", "{'DB':'hunter2','FLAG':'on','SAME':{'a':1,'b':2},'env':'A=1\\nB=hunter2\\nC=3'}");
    put("prod/web", "{'DB':'hunter3','SAME':{'b':2,'a':1},'STRIPE':'s','env':'A=1\\nB=hunter3\\nC=3'}");
    put("staging/jobs", "{'QUEUE':'q'}");
    put("prod/empty", "{}");
    put("prod-eu/web", "{'OTHER':'o'}");

    assertThat(admin("secret diff -r @/staging @/prod", ExitCode.CHANGES).replaceAll(" {2,}", "|")).isEqualTo("""
        SECRET|KEY|@/staging/|@/prod/|VERSIONS
        empty|(whole secret)|missing|present|-, 1
        jobs|QUEUE|present|missing|1, -
        web|DB|differs|differs|1, 1
        web|FLAG|present|missing|1, 1
        web|STRIPE|missing|present|1, 1
        web|env|differs in line 2|differs in line 2|1, 1
        """);
    assertThat(admin("secret diff -r @/staging @/prod -f json", ExitCode.CHANGES)).contains("\"complete\": true")
        .doesNotContain("hunter");
    assertThat(admin("secret diff @/staging/web @/prod/web --show-values", ExitCode.CHANGES))
        .endsWith("- env, line 2: B=hunter2\n+ env, line 2: B=hunter3\n");
    admin("secret diff -r @/typo @/other", ExitCode.NOT_FOUND);
    admin("secret diff -r @/prod @/prod/eu", ExitCode.USAGE);
    admin("secret diff -r @/staging @/prod --show-values", ExitCode.USAGE);
    admin("secret diff @/staging/web @/prod/web --keys-only", ExitCode.USAGE);
  }

  @Test
  void diffNamesVersionsThatAreEqual() {
    put("a/web", "{'k':'0'}");
    put("a/web", "{'k':'1'}");
    put("b/web", "{'k':'1'}");
    assertThat(admin("secret diff @/a/web @/b/web", ExitCode.OK))
        .contains("@/a/web (version 2) and @/b/web (version 1)");
    assertThat(admin("secret diff -r @/a @/b -f json", ExitCode.OK).replaceAll("\\s", ""))
        .contains("\"versions\":[{\"secret\":\"web\",\"from\":2,\"to\":1}]");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", " --key k"})
  void copyPromotesOnlyReviewedVersion(String keys) {
    put("prod/web", "{'k':'old'}");
    admin("secret metadata put @/prod/web --label env=production", ExitCode.OK);
    admin("access grant " + userId + " @/proposals/ --as proposer", ExitCode.OK);
    user("secret put @/proposals/web k=reviewed", ExitCode.OK);
    user("secret put @/proposals/web k=swapped", ExitCode.OK);
    String copy = "secret copy @/proposals/web @/prod/web" + keys;

    admin(copy + " --version 1", ExitCode.CONFLICT);
    admin(copy + " --version 1 --cas 0 --overwrite", ExitCode.CONFLICT);
    admin(copy + " --version 0 --overwrite", ExitCode.USAGE);
    admin("secret copy -r @/proposals @/prod --version 1 --overwrite" + keys, ExitCode.USAGE);
    assertThat(admin(copy + " --version 1 --cas 1", ExitCode.OK)).contains("(version 1) ->", "newer version, 2");
    assertThat(stored("prod/web")).isEqualTo("{'k':'reviewed'}");
    assertThat(admin("secret metadata get @/prod/web", ExitCode.OK)).contains("production");

    assertThat(admin(copy + " --version 2 --cas 1 --overwrite", ExitCode.CONFLICT)).contains("is at version 2");
    admin("secret delete @/proposals/web -v 2", ExitCode.OK);
    admin(copy + " --version 2 --cas 2", ExitCode.NOT_FOUND);
    for (int i = 0; i < 10; i++)
      put("proposals/web", "{'k':'flood'}");
    admin(copy + " --version 1 --cas 2", ExitCode.NOT_FOUND);
    admin("secret copy @/proposals/web @/prod/new --version 1 --dry-run" + keys, ExitCode.NOT_FOUND);
    assertThat(stored("prod/web")).isEqualTo("{'k':'reviewed'}");
  }

  @Test
  void copyOfVersionKeepsWorkloadBinding() {
    admin("secret put @/a k=1 --type workload --spiffe-id " + userId, ExitCode.OK);
    assertThat(admin("secret copy @/a @/open --version 1", ExitCode.USAGE)).contains("bind that to the same");
    admin("secret get @/open", ExitCode.NOT_FOUND);
  }

  @Test
  void secretWithDeletedNewestVersionIsMissing() {
    put("a/web", "{'k':'1','flag':'on'}");
    put("b/web", "{'k':'1','flag':'on'}");
    put("b/web", "{'k':'2'}");
    admin("secret delete @/b/web", ExitCode.OK);
    assertThat(admin("secret diff -r @/a @/b", ExitCode.CHANGES)).contains("missing");
    assertThat(admin("secret copy @/a/web @/b/web --key flag", ExitCode.CONFLICT)).contains("undelete", "rollback");
    admin("secret rollback @/b/web --version 1", ExitCode.OK);
    admin("secret copy @/a/web @/b/web --key flag", ExitCode.OK);
  }

  @ParameterizedTest
  @ValueSource(strings = {"^@/.*/web$", "^@/(a|b)/[^/]+$", "^@/.*$ --exclude-pattern /deep/"})
  void partialViewIsIncompleteWhetherOrNotSecretsAreHidden(String pattern) {
    put("a/web", "{'k':'1'}");
    put("b/web", "{'k':'1'}");
    grant("read", pattern);
    String before = user("secret diff -r @/a @/b", ExitCode.INCOMPLETE);
    put("b/deep/hidden", "{'k':'2'}");

    assertThat(user("secret diff -r @/a @/b", ExitCode.INCOMPLETE)).isEqualTo(before).doesNotContain("same");
    assertThat(user("secret search k --folder @", ExitCode.OK)).isEqualTo("- @/a/web (k)\n- @/b/web (k)\n");
  }

  @Test
  void excludingReservedPathsStillCoversTenant() {
    put("web", "{'k':'1'}");
    grant("read", "^@/.*$ --exclude-pattern ^@/spike/system/.*$");
    try (SpikeClient client = nexus.client(tenant)) {
      assertThat(List.of(root + "/", root + "/spike/", root, "tenants/", ""))
          .filteredOn(
              prefix -> client.call(SecretEndpoints.SECRET_KEYS, ListKeysRequest.below(prefix, "")).coversFolder())
          .containsExactly(root + "/");
    }
  }

  @Test
  void labelFilterNeedsMetadataPermission() {
    for (String secret : List.of("seen/a --label app=shop", "seen/b", "listed --label app=shop")) {
      admin("secret put @/" + secret + " k=1", ExitCode.OK);
    }
    grant("list", "^@/.*$");
    grant("metadata", "^@/seen/.*$");
    try (SpikeClient client = nexus.client(tenant)) {
      ListKeysRequest request = new ListKeysRequest(root + "/", "", "app=shop", null, false, "", 0);
      assertThat(client.call(SecretEndpoints.SECRET_KEYS, request).secrets()).map(secret -> secret.path())
          .containsExactly(root + "/seen/a");
    }
  }

  @Test
  void equalityNeedsReadPermissionAndCountsAsKnowing() {
    put("a/web", "{'k':'1'}");
    put("b/web", "{'k':'1'}");
    nexus.admin.audit().recording(tenant, "strict");
    grant("read", "^@/a/.*$");
    assertThat(user("secret diff -r @/a @/b", ExitCode.INCOMPLETE)).contains("@/b/web is missing or hidden");
    grant("list", "^@/b/.+$");
    assertThat(user("secret diff -r @/a @/b --keys-only", ExitCode.INCOMPLETE)).contains("see the keys of @/b/web");
    grant("metadata", "^@/b/.*$");
    assertThat(user("secret diff -r @/a @/b", ExitCode.INCOMPLETE)).contains("read the values of @/b/web");
    grant("get", "^@/b/.*$");
    assertThat(user("secret diff -r @/a @/b --keys-only", ExitCode.OK)).contains("Values were not compared");
    user("secret search pasted-password --folder @", ExitCode.OK);
    assertThat(nexus.shell().run("incident open --dry-run " + userId).out()).doesNotContain("/web");
    assertThat(nexus.shell().run("audit query -f json --actor " + userId).out()).contains("secret names")
        .doesNotContain("pasted-password", "secret get");

    assertThat(user("secret diff -r @/a @/b", ExitCode.OK)).contains("same keys and values in 1 secret");
    assertThat(nexus.shell().run("incident open --dry-run --all-keys " + userId).out())
        .contains(root + "/a/web", root + "/b/web");
  }

  @Test
  void copyKeepsOtherKeysTypesAndMetadata() {
    put("staging/web", "{'DB':'s','FLAG':1.10,'POOL':{'a':null}}");
    put("staging/jobs", "{'FLAG':null,'DEBUG':'1'}");
    put("prod/web", "{'DB':'p','POOL':{'b':1},'STRIPE':'k'}");
    admin("secret metadata put @/prod/web --label env=production", ExitCode.OK);
    String copy = "secret copy -r @/staging @/prod --key FLAG --key POOL";

    assertThat(admin("secret copy -r @/staging @/prod", ExitCode.CONFLICT)).contains("--key");
    assertThat(admin(copy, ExitCode.CONFLICT)).contains("@/prod/web: POOL");
    assertThat(admin(copy + " --overwrite --key DB=hunter2", ExitCode.NOT_FOUND)).doesNotContain("hunter2");
    assertThat(admin(copy + " --overwrite --dry-run", ExitCode.OK)).contains("would copy FLAG, POOL");
    admin("secret get @/prod/jobs", ExitCode.NOT_FOUND);
    admin(copy + " --overwrite", ExitCode.OK);

    assertThat(stored("prod/web")).isEqualTo("{'DB':'p','POOL':{'a':null},'STRIPE':'k','FLAG':1.10}");
    assertThat(stored("prod/jobs")).isEqualTo("{'FLAG':null}");
    assertThat(admin("secret metadata get @/prod/web", ExitCode.OK)).contains("production");
    assertThat(admin(copy, ExitCode.OK)).doesNotContain("copied");
    assertThat(nexus.admin.readMetadata(root + "/prod/web").currentVersion()).isEqualTo(2);
  }

  @Test
  void copiedKeyKeepsItsWorkloadBinding() {
    String binding = " --type workload --spiffe-id " + userId;
    admin("secret put @/a k=1" + binding, ExitCode.OK);
    admin("secret put @/b other=2" + binding, ExitCode.OK);

    assertThat(admin("secret copy @/a @/open --key k", ExitCode.USAGE)).contains("workload secret");
    admin("secret copy @/a @/b --key k", ExitCode.OK);
    assertThat(stored("b")).isEqualTo("{'other':'2','k':'1'}");
  }

  @Test
  void searchMatchesAllWordsInPathsAndCurrentKeys() {
    put("prod/api", "{'FORMER':'x'}");
    put("prod/api", "{'STRIPE_SECRET_KEY':'hunter2','db':{'nested':1},'ключ':'x'}");
    put("staging/api", "{'STRIPE_SECRET_KEY':'x'}");

    assertThat(admin("secret search API prod --folder @", ExitCode.OK)).isEqualTo("- @/prod/api\n");
    assertThat(admin("secret search stripe КЛЮЧ --folder @", ExitCode.OK))
        .isEqualTo("- @/prod/api (STRIPE_SECRET_KEY, ключ)\n");
    for (String word : List.of("hunter2", "nested", "former")) {
      assertThat(admin("secret search --folder @ " + word, ExitCode.OK)).startsWith("No path");
    }
    assertThat(admin("secret search" + " w".repeat(17), ExitCode.USAGE)).contains("at most 16 words");
    admin("secret delete @/staging/api", ExitCode.OK);
    assertThat(admin("secret search staging --folder @", ExitCode.OK)).startsWith("No path");
    assertThat(admin("secret search staging --folder @ --deleted", ExitCode.OK))
        .isEqualTo("- @/staging/api (deleted)\n");
  }

  @Test
  void searchRevealsOnlyVisibleKeyNames() {
    for (String name : List.of("metadata", "list", "get", "metadata-bound", "metadata-early")) {
      put(name, "{'MERGER':'x'}");
    }
    Instant unrestricted = nexus.admin.readMetadata(root + "/metadata-early").secret().lastUpdated();
    List.of("metadata", "list", "get").forEach(permission -> grant(permission, "^@/" + permission + "[^/]*$"));
    admin("secret metadata put @/metadata-bound --type workload --spiffe-id spiffe://spike.ist/other", ExitCode.OK);
    admin("secret metadata put @/metadata-early --not-before 1d", ExitCode.OK);

    for (String flags : List.of("", " --as-of " + unrestricted)) {
      assertThat(user("secret search merger --folder @" + flags, ExitCode.INCOMPLETE)).isEqualTo(
          "- @/metadata (MERGER)\nspike: you may not see the key names of 3 secrets, so they were not searched\n");
    }
    assertThat(run(nexus.shell("spike/pilot/scope/" + root + "/role/auditor"), "secret search merger",
        ExitCode.INCOMPLETE)).doesNotContain("MERGER");
    assertThat(run(nexus.shell("spike/pilot/scope/tenants/another"), "secret search merger --folder @", ExitCode.OK))
        .isEqualTo("No path or key name that you may see matches.\n");
  }

  @Test
  void closedAndSuspendedTenantsAreNotReportedAsEqual() {
    put("a/web", "{'MERGER':'1'}");
    put("b/web", "{'MERGER':'1'}");
    Shell pilot = nexus.shell("spike/pilot/scope/" + root);
    assertThat(run(pilot, "tenant close " + tenant, ExitCode.OK)).contains("closed to superusers");
    assertThat(admin("secret search merger --folder @", ExitCode.INCOMPLETE)).doesNotContain("MERGER");
    admin("secret diff -r @/a @/b", ExitCode.INCOMPLETE);
    run(pilot, "secret diff -r @/a @/b", ExitCode.OK);
    run(nexus.shell("spike/pilot/scope/" + root + "/a"), "secret diff -r @/a @/b", ExitCode.INCOMPLETE);
    assertThat(run(pilot, "tenant open " + tenant, ExitCode.OK)).doesNotContain("closed to superusers");

    admin("tenant suspend " + tenant, ExitCode.OK);
    try {
      admin("secret diff -r @/a @/b", ExitCode.NOT_READY);
      assertThat(admin("secret search merger", ExitCode.INCOMPLETE)).contains(tenant).doesNotContain("@/a/web");
      assertThat(admin("secret list --expires-within 7d", ExitCode.INCOMPLETE)).contains(tenant);
    } finally {
      admin("tenant resume " + tenant, ExitCode.OK);
    }
  }

  private void put(String path, String json) {
    nexus.admin.writeJson(new WriteJsonRequest(root + "/" + path,
        json.replace('\'', '"').getBytes(StandardCharsets.UTF_8), false, OptionalLong.empty()));
  }

  private String stored(String path) {
    return admin("secret get --typed @/" + path, ExitCode.OK).replaceAll("\\s", "").replace('"', '\'');
  }

  private void grant(String permission, String pattern) {
    String name = tenant + "-" + permission;
    admin("policy create --name " + name + " --spiffe-id-pattern ^" + userId.replace(".", "\\.") + "$ --permissions "
        + permission + " --path-pattern " + pattern, ExitCode.OK);
    policies.add(name);
  }

  private String admin(String command, int exitCode) {
    return run(nexus.shell(), command, exitCode);
  }

  private String user(String command, int exitCode) {
    return run(nexus.shell(tenant), command, exitCode);
  }

  /** Returns standard output, followed by standard error. */
  private String run(Shell shell, String command, int exitCode) {
    Shell.Result result = shell.run(command.replace("@", root));
    assertThat(result.exitCode()).as("%s: %s", command, result).isEqualTo(exitCode);
    return (result.out() + result.err()).replace(root, "@");
  }
}
