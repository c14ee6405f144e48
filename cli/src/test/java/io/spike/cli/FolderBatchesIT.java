package io.spike.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.api.BatchRequest;
import io.spike.api.BatchResponse;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.WriteJsonRequest;
import io.spike.api.endpoint.PolicyEndpoints;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.cli.line.ExitCode;
import io.spike.client.SpikeClient;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Folder commands send many requests at once, and each keeps its guarantees. Each test has its own tenant, written as {@code @}. */
@Tag("slow")
@ExtendWith(RealNexus.Shared.class)
class FolderBatchesIT {

  private static final AtomicInteger TENANTS = new AtomicInteger();

  private final String tenant = "batches-" + TENANTS.incrementAndGet();
  private final String root = "tenants/" + tenant;
  private final String userId = "spiffe://spike.ist/" + tenant;
  private final RealNexus nexus;
  private final AtomicInteger requests = new AtomicInteger();
  private final Shell shell;

  FolderBatchesIT(RealNexus nexus) {
    this.nexus = nexus;
    this.shell = new Shell((_, _) -> nexus.client("spike/pilot/role/superuser", (_, _, _, _) -> requests.addAndGet(1)));
  }

  @Test
  void folderCommandsNeedFewRequests() {
    fill(120, "");

    for (String command : List.of("secret copy -r @/a @/b", "secret delete -r @/b --yes",
        "secret undelete -r @/b --yes")) {
      assertThat(runCounted(command).out()).as(command).contains(root + "/b/0", root + "/b/119");
    }
    String exported = runCounted("export @/b").out();
    shell.input = exported.replace(root + "/b", root + "/c").getBytes(UTF_8);
    assertThat(runCounted("apply -f -").out().lines()).hasSize(120).allMatch(line -> line.endsWith(" created"));

    assertThat(run("secret diff -r @/a @/c").out()).contains("same keys and values in 120 secrets");
    assertThat(nexus.admin.readMetadata(root + "/b/77").newestVersion()).isEqualTo(1);
  }

  @Test
  void eachRequestIsAuthorizedRecordedAndAppliedOnce() {
    fill(2, "");
    nexus.admin.audit().recording(tenant, "strict");
    run("access grant " + userId + " @/a/0 --as editor");

    try (SpikeClient user = nexus.client(tenant)) {
      assertThat(
          statuses(user, item(Routes.SECRETS_JSON_READ, "r0", "0", ""), item(Routes.SECRETS_JSON_READ, "r1", "1", "")))
          .containsExactly(200L, 401L);
      for (int attempt = 0; attempt < 2; attempt++) {
        assertThat(statuses(user, item(Routes.SECRETS_JSON_WRITE, "w0", "0", ",'data':{}"),
            item(Routes.SECRETS_JSON_WRITE, "w1", "1", ",'data':{}"),
            item(Routes.SECRETS_JSON_WRITE, "w2", "0", ",'data':{},'cas':9"))).containsExactly(200L, 401L, 409L);
      }
      BatchRequest.Item policies = new BatchRequest.Item(PolicyEndpoints.LIST_TENANT_POLICIES.target(), Map.of(),
          ("{\"tenant\":\"" + tenant + "\"}").getBytes(UTF_8));
      assertThat(statuses(user, policies)).containsExactly(401L);
      assertThat(statuses(nexus.admin, policies)).containsExactly(200L);
      assertThatThrownBy(() -> statuses(user, item(Routes.SECRETS_BATCH, "b", "0", ""))).hasMessageContaining("alone");
    }

    assertThat(nexus.admin.readMetadata(root + "/a/0").currentVersion()).isEqualTo(2);
    assertThat(nexus.admin.readMetadata(root + "/a/1").currentVersion()).isEqualTo(1);
    assertThat(run("why " + tenant + "-r1").out()).contains(root + "/a/1");
    assertThat(run("audit query --request " + tenant + "-r0").out()).contains("secret get", root + "/a/0");
  }

  @Test
  void deniedSecretStopsCommandAfterItsBatch() {
    fill(9, "");
    run("access grant " + userId + " @/a/ --as reader");
    List.of(0, 1, 4, 5).forEach(i -> run("access grant " + userId + " @/a/" + i + " --as editor"));

    Shell.Result result = nexus.shell(tenant).run("secret delete -r " + root + "/a --yes");

    assertThat(result.exitCode()).isEqualTo(ExitCode.DENIED);
    assertThat(result.err()).contains(root + "/a/2 was not deleted", root + "/a/3 was not deleted",
        "Stopped after 3 of 9 secrets");
    assertThat(result.out().lines().map(line -> line.substring(line.length() - 1))).containsExactly("0", "1", "4");
    assertThat(nexus.admin.readMetadata(root + "/a/5").currentVersion()).isEqualTo(1);
  }

  @Test
  void exposureWarningsAreSummarized() {
    fill(12, "-f3A9kQ27xLm0pZ");
    nexus.admin.audit().recording(tenant, "strict");
    run("access grant " + userId + " @/a/ --as reader");
    assertThat(nexus.shell(tenant).run("export " + root + "/a").exitCode()).isZero();
    shell.run("access revoke " + userId + " " + root + "/a/");

    String warnings = run("secret delete -r @/a --dry-run").err();

    assertThat(warnings.lines().filter(line -> line.contains("are exposed to"))).hasSize(9);
    assertThat(warnings).contains("3 more secrets");
  }

  @Test
  void largeValuesAreCopied() {
    fill(21, "x".repeat(400_000));

    run("secret copy -r @/a @/b");

    assertThat(run("secret diff -r @/a @/b").out()).contains("same keys and values in 21 secrets");
  }

  @Test
  void commandWaitsForRateLimit() {
    fill(40, "");
    run("tenant update " + tenant + " --limit requests=15");

    assertThat(run("secret delete -r @/a --yes").out().lines()).hasSize(40);
  }

  private BatchRequest.Item item(String route, String id, String name, String fields) {
    return new BatchRequest.Item(route, Map.of(Headers.REQUEST_ID, tenant + "-" + id),
        ("{'path':'" + root + "/a/" + name + "'" + fields + "}").replace('\'', '"').getBytes(UTF_8));
  }

  private static List<Long> statuses(SpikeClient client, BatchRequest.Item... items) {
    return client.call(SecretEndpoints.BATCH, new BatchRequest(List.of(items))).responses().stream()
        .map(BatchResponse.Item::status).toList();
  }

  private void fill(int count, String padding) {
    for (int i = 0; i < count; i++) {
      nexus.admin.writeJson(new WriteJsonRequest(root + "/a/" + i, ("{\"k\":\"" + i + padding + "\"}").getBytes(UTF_8),
          false, OptionalLong.empty()));
    }
  }

  private Shell.Result runCounted(String command) {
    requests.set(0);
    Shell.Result result = run(command);
    assertThat(requests).as(command).hasValueLessThan(40);
    return result;
  }

  private Shell.Result run(String command) {
    Shell.Result result = shell.run(command.replace("@", root));
    assertThat(result.exitCode()).as("%s: %s", command, result.err()).isZero();
    return result;
  }
}
