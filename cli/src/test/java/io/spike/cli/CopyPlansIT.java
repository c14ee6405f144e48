package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.api.CompareRequest;
import io.spike.api.CompareResponse;
import io.spike.api.Routes;
import io.spike.api.WriteJsonRequest;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.ExitCode;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Copies and moves that the server plans, and the CLI carries out. Each test has its own tenant, written as {@code @}. */
@ExtendWith(RealNexus.Shared.class)
class CopyPlansIT {

  private static final AtomicInteger TENANTS = new AtomicInteger();
  private static final String BIND = " --type workload --spiffe-id spiffe://a/b";

  private final String tenant = "copy-plans-" + TENANTS.incrementAndGet();
  private final String root = "tenants/" + tenant;
  private final String userId = "spiffe://spike.ist/" + tenant;
  private final RealNexus nexus;

  CopyPlansIT(RealNexus nexus) {
    this.nexus = nexus;
  }

  @BeforeEach
  void setUp() {
    put("a/x", "{'n':1.10}");
    put("a/y", "{'k':'hidden'}");
  }

  @Test
  void moveCarriesValuesAndSettings() {
    put("a/x", "{'n':1.10}");
    admin("secret metadata put @/a/x --max-versions 5 --delete-version-after 1h --custom-metadata o=me", ExitCode.OK);

    assertThat(admin("secret move @/a/x @/b/", ExitCode.OK)).contains("moved @/a/x -> @/b/x",
        "earlier versions are not moved");

    assertThat(stored("b/x")).isEqualTo("{'n':1.10}");
    assertThat(nexus.admin.readMetadata(root + "/b/x").settings())
        .isEqualTo(nexus.admin.readMetadata(root + "/a/x").settings());
    assertThat(nexus.admin.readMetadata(root + "/b/x").secret().expiryTime()).isNotNull();
    admin("secret get @/a/x -v 1", ExitCode.NOT_FOUND);
  }

  @Test
  void invalidDestinationChangesNothing() {
    assertThat(admin("secret move -r @/a @/b//", ExitCode.USAGE)).contains("Nothing was changed", "cannot create");
    assertThat(stored("a/x")).isEqualTo("{'n':1.10}");
  }

  @Test
  void conflictBlocksAllWritesWithoutOverwrite() {
    put("b/y", "{'k':'other','lost':'1'}");
    admin("secret metadata put @/b/y --custom-metadata stale=1", ExitCode.OK);

    assertThat(admin("secret copy -r @/a @/b", ExitCode.CONFLICT)).contains("--overwrite",
        "@/b/y would lose these keys: lost");
    assertThat(admin("secret move -r @/a @/b --overwrite --dry-run", ExitCode.OK))
        .startsWith("would move @/a/x -> @/b/x\nwould move @/a/y -> @/b/y (overwrite)\n");
    admin("secret get @/b/x", ExitCode.NOT_FOUND);

    admin("secret copy @/a/y @/b/y --overwrite", ExitCode.OK);
    assertThat(stored("b/y")).isEqualTo("{'k':'hidden'}");
    assertThat(nexus.admin.readMetadata(root + "/b/y").settings().customMetadata()).isEmpty();
  }

  @Test
  void metadataWithoutVersionIsNotSilentlyReplaced() {
    admin("secret metadata put @/b --cas-required true", ExitCode.OK);

    assertThat(admin("secret copy @/a/x @/b", ExitCode.CONFLICT)).contains("@/b (metadata only)");
    admin("secret copy @/a/x @/b --no-metadata", ExitCode.OK);
    assertThat(nexus.admin.readMetadata(root + "/b").settings().casRequired()).isTrue();
  }

  @Test
  void failedMoveKeepsSourceAndReportsProgress() {
    grant("@/a/", "owner");
    grant("@/b/", "reader");
    grant("@/b/x", "owner");

    assertThat(user("secret move -r @/a @/b --dry-run", ExitCode.OK)).contains("you may not write to @/b/y")
        .doesNotContain("write to @/b/x");
    assertThat(user("secret move -r @/a @/b", ExitCode.DENIED))
        .contains("moved @/a/x -> @/b/x", "were not written to @/b/y", "Stopped after 1 of 2 secrets")
        .doesNotContain("hidden");
    assertThat(stored("a/y")).isEqualTo("{'k':'hidden'}");
  }

  @Test
  void identicalDestinationIsNotWritten() {
    put("b/x", "{'n':1.10}");

    assertThat(admin("secret copy -r @/a/ @/b/", ExitCode.OK))
        .startsWith("skipped @/a/x -> @/b/x (already identical)\ncopied @/a/y -> @/b/y\n");
    admin("secret move @/a/x @/b/x", ExitCode.OK);
    assertThat(nexus.admin.readMetadata(root + "/b/x").currentVersion()).isEqualTo(1);
  }

  @Test
  void moveKeepsSourceIfDestinationChangesAfterPlan() {
    put("b/x", "{'n':1.10}");

    afterPlan("secret delete @/b/x", "secret move @/a/x @/b/x");
    assertThat(stored("a/x")).isEqualTo("{'n':1.10}");
  }

  @Test
  void moveKeepsSourceThatChangesAfterPlan() {
    assertThat(afterPlan("secret put @/a/x n=2", "secret move @/a/x @/b")).contains("the current version is 2",
        "Version 1 of @/a/x was copied to @/b, and the source was not deleted");
    assertThat(stored("a/x")).isEqualTo("{'n':'2'}");
  }

  @Test
  void copyStopsIfSourceIsBoundAfterPlan() {
    afterPlan("secret metadata put @/a/x" + BIND, "secret copy @/a/x @/b");
    afterPlan("secret metadata put @/a/y" + BIND, "secret copy @/a/y @/b --key k");
    admin("secret get @/b", ExitCode.NOT_FOUND);
  }

  @Test
  void copyKeepsBindingOfSource() {
    admin("secret metadata put @/a/x" + BIND, ExitCode.OK);

    assertThat(admin("secret copy @/a/x @/b --no-metadata", ExitCode.USAGE)).contains("would let other workloads read");
    admin("secret copy @/a/x @/b", ExitCode.OK);
    assertThat(nexus.admin.readMetadata(root + "/b").secret().attributes().spiffeId()).isEqualTo("spiffe://a/b");
  }

  @Test
  void overwriteKeepsBindingOfDestination() {
    admin("secret put @/b k=other" + BIND, ExitCode.OK);
    admin("secret metadata put @/a/y --type workload --spiffe-id spiffe://a/c", ExitCode.OK);

    assertThat(admin("secret copy @/a/x @/b --overwrite", ExitCode.USAGE)).contains("@/b is bound to spiffe://a/b",
        "--no-metadata");
    assertThat(admin("secret move @/a/y @/b --overwrite", ExitCode.USAGE)).contains("@/b is bound to spiffe://a/b");
    admin("secret copy @/a/x @/b --overwrite --no-metadata", ExitCode.OK);
    assertThat(nexus.admin.readMetadata(root + "/b").secret().attributes().spiffeId()).isEqualTo("spiffe://a/b");
  }

  @Test
  void planThatComparesValuesIsAuthorizedAndRecordedAsReads() {
    put("b/x", "{'n':1.10}");
    nexus.admin.audit().recording(tenant, "strict");
    grant("@/a/", "reader");

    String denial = user("secret copy @/a/x @/b/x --dry-run", ExitCode.DENIED);
    assertThat(admin(denial.substring(denial.indexOf("spike why") + 6).strip(), ExitCode.OK)).contains("@/b/x");
    grant("@/b/", "reader");
    user("secret copy @/a/y @/b/y --dry-run", ExitCode.OK);
    assertThat(admin("audit query -f json --actor " + userId, ExitCode.OK)).doesNotContain("secret get");

    assertThat(user("secret copy @/a/x @/b/x --dry-run", ExitCode.OK)).contains("already identical");
    assertThat(nexus.shell().run("incident open --dry-run --all-keys " + userId).out())
        .contains(root + "/a/x", root + "/b/x").doesNotContain(root + "/a/y");
  }

  @Test
  void attemptOnSuspendedTenantIsRecordedThere() {
    admin("tenant suspend " + tenant, ExitCode.OK);
    try {
      admin("secret copy @/a/x @/b", ExitCode.NOT_READY);
    } finally {
      admin("tenant resume " + tenant, ExitCode.OK);
    }
    Shell pilot = nexus.shell("spike/pilot/scope/" + root);
    // Access records reach the log after the response.
    await().until(() -> run(pilot, "audit query -f json --path @/a/x", ExitCode.OK).contains("tenant_suspended"));
  }

  @Test
  void comparisonPagesThroughUnevenFolders() {
    List<String> expected = new ArrayList<>(List.of("x", "y"));
    RealNexus.forEachConcurrently(0, 230, i -> put("a/%03d".formatted(i), "{'k':'1'}"));
    List.of("005", "199", "199-only", "200", "zz").forEach(name -> put("b/" + name, "{'k':'1'}"));
    IntStream.range(0, 230).mapToObj("%03d"::formatted).forEach(expected::add);
    expected.addAll(List.of("199-only", "zz"));

    List<CompareResponse.Pair> pairs = new ArrayList<>();
    List<String> after = List.of();
    do {
      CompareResponse page = nexus.admin.call(SecretEndpoints.COMPARE,
          new CompareRequest(root + "/a/", root + "/b/", true, List.of(), after));
      pairs.addAll(page.secrets());
      after = page.next();
    } while (!after.isEmpty());

    assertThat(pairs).map(CompareResponse.Pair::name).isEqualTo(expected.stream().sorted().toList());
    assertThat(pairs).filteredOn(pair -> pair.keys().getFirst().state() == CompareResponse.State.SAME)
        .map(CompareResponse.Pair::name).containsExactly("005", "199", "200");
    assertThat(admin("secret copy -r @/a @/b --dry-run", ExitCode.OK).lines()).hasSize(232);
  }

  /** Runs a command whose plan is outdated by another, and which must report the conflict. */
  private String afterPlan(String change, String command) {
    AtomicBoolean isPending = new AtomicBoolean(true);
    Shell shell = new Shell((_, _) -> nexus.client("spike/pilot/role/superuser", (endpoint, _, _, _) -> {
      if (endpoint.equals(Routes.SECRETS_COPY_PLAN) && isPending.getAndSet(false))
        admin(change, ExitCode.OK);
    }));
    return run(shell, command, ExitCode.CONFLICT);
  }

  private void put(String path, String json) {
    nexus.admin.writeJson(
        new WriteJsonRequest(root + "/" + path, json.replace('\'', '"').getBytes(UTF_8), false, OptionalLong.empty()));
  }

  private String stored(String path) {
    return admin("secret get --typed @/" + path, ExitCode.OK).replaceAll("\\s", "").replace('"', '\'');
  }

  private void grant(String path, String level) {
    admin("access grant " + userId + " " + path + " --as " + level, ExitCode.OK);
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
