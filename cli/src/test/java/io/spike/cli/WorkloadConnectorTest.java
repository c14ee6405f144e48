package io.spike.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;
import static org.awaitility.Awaitility.await;

import io.spike.cli.Shell.Result;
import io.spike.cli.line.ExitCode;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidConfig;
import io.spike.identity.dev.DevWorkloadApi;
import io.spike.identity.dev.IssuedSvid;
import io.spike.identity.dev.Registrations;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** How a command finds its Workload API socket, identity and cluster. */
class WorkloadConnectorTest {

  private static final SpiffeId PILOT = SpiffeId.parse("spiffe://spike.ist/spike/pilot/role/superuser");

  private final Shell shell = Shell.real();

  @TempDir
  private Path directory;

  @RegisterExtension
  final FakeNexus nexus = new FakeNexus();
  private DevWorkloadApi workloadApi;
  private String endpoint;

  @BeforeEach
  void start() throws IOException {
    nexus.respond("/v1/secrets/names", 200, "{'names':[{'path':'a'}],'next':''}");
    workloadApi = DevWorkloadApi.start(FakeNexus.AUTHORITY, true);
    Path socket = directory.resolve("w.sock");
    endpoint = workloadApi.listen(socket, Registrations.everyone(PILOT)).endpoint();
    shell.directory = directory;
  }

  @AfterEach
  void stop() throws Exception {
    workloadApi.close();
  }

  private void writeDevFile(long pid) throws IOException {
    Path data = Files.createDirectories(directory.resolve(".spike"));
    // Any listening socket makes the cluster look alive.
    Path control = directory.resolve("w.sock");
    Files.writeString(data.resolve("dev.json"), """
        {"pid":%d,"socket":"%s","addresses":["%s"],"trustRoot":"spike.ist","bundle":"%s/ca.pem","control":"%s"}
        """.formatted(pid, endpoint, nexus.address(), data, control));
  }

  @Test
  void environmentSelectsSocketAndCluster() {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_NEXUS_API_URL", nexus.address().toString());
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.OK, "- a\n", ""));
  }

  @Test
  void svidFilesOverrideSocketAndDevCluster() throws Exception {
    IssuedSvid svid = FakeNexus.AUTHORITY.issue(PILOT);
    Path both = Files.writeString(directory.resolve("svid.pem"),
        pem("CERTIFICATE", svid.chain().getFirst().getEncoded()) + pem("PRIVATE KEY", svid.key().getEncoded()));
    Path bundle = Files.writeString(directory.resolve("ca.pem"),
        pem("CERTIFICATE", FakeNexus.AUTHORITY.x509Bundle().getFirst().getEncoded()));
    writeDevFile(ProcessHandle.current().pid());
    shell.environment.put("SPIKE_ADDR", nexus.address().toString());
    shell.environment.put("SPIKE_SVID_CERT_FILE", both.toString());
    shell.environment.put("SPIKE_SVID_KEY_FILE", both.toString());
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: SPIKE_SVID_BUNDLE_FILE is not set; to read the SVID from files, set SPIKE_SVID_CERT_FILE,"
            + " SPIKE_SVID_KEY_FILE and SPIKE_SVID_BUNDLE_FILE together.\n"));
    shell.environment.put("SPIKE_SVID_BUNDLE_FILE", bundle.toString());
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", "unix://" + directory.resolve("none.sock"));
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.OK, "- a\n", ""));
  }

  private static String pem(String label, byte[] der) {
    return "-----BEGIN " + label + "-----\n" + Base64.getMimeEncoder().encodeToString(der) + "\n-----END " + label
        + "-----\n";
  }

  @Test
  void watchSurvivesCaRotation() throws Exception {
    String event = "{'position':'1.7'}\n";
    nexus.respond("/v1/watch", 200, event).respond("/v1/watch?from=1.7",
        200, event);
    try (FakeNexus next = FakeNexus.started().respond("/v1/watch?from=1.7", 410, "{}")) {
      shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
      shell.environment.put("SPIKE_ADDR", nexus.address() + "," + next.address());
      FutureTask<Result> watch = new FutureTask<>(() -> shell.run("watch"));
      Thread.ofVirtual().start(watch);
      await().until(() -> nexus.requests.contains("/v1/watch?from=1.7"));
      FakeNexus.AUTHORITY.rotateAuthority();
      FakeNexus.AUTHORITY.retireOldAuthorities();
      nexus.close();
      assertThat(watch.get(30, TimeUnit.SECONDS).exitCode()).isEqualTo(ExitCode.CONFLICT);
    }
  }

  @Test
  void addressListVariableOverridesGoSpikeApiUrlVariable() {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_NEXUS_API_URL", Shell.UNREACHABLE.toString());
    shell.environment.put("SPIKE_ADDR", Shell.UNREACHABLE + ", " + nexus.address());
    assertThat(shell.run("secret list").out()).isEqualTo("- a\n");
  }

  @Test
  void addrFlagOverridesEnvironment() {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_ADDR", Shell.UNREACHABLE.toString());
    assertThat(shell.run("secret list --addr " + Shell.UNREACHABLE + " --addr " + nexus.address()).out())
        .isEqualTo("- a\n");
  }

  @Test
  void readsPreferNodeInClientZoneOnceMembersAreDiscovered() throws Exception {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_ADDR", nexus.address().toString());
    try (FakeNexus near = FakeNexus.started().respond("/v1/secrets/names", 200, "{'names':[{'path':'b'}],'next':''}")) {
      nexus.respond("/v1/secrets/names", 200, "{'names':[{'path':'a'}],'next':'a'}", "X-Spike-Members",
          nexus.address() + ";zone=west," + near.address() + ";zone=east");
      shell.environment.put("SPIKE_ZONE", "east");
      assertThat(shell.run("secret list").out()).isEqualTo("- a\n- b\n");
    }
    shell.environment.put("SPIKE_ZONE", "east,west");
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.USAGE, "", "Error: SPIKE_ZONE is 'east,west', "
        + "which is not a valid zone name: use at most 63 letters, digits, dots, hyphens and underscores.\n"));
  }

  @Test
  void devClusterInParentDirectoryIsUsed() throws IOException {
    writeDevFile(ProcessHandle.current().pid());
    shell.directory = Files.createDirectories(directory.resolve("deep/er"));
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.OK, "- a\n", ""));
    shell.terminal = true;
    assertThat(shell.run("secret list").err()).contains("development cluster").hasLineCount(1);
  }

  @Test
  void configuredSocketOverridesDevCluster() throws IOException {
    writeDevFile(ProcessHandle.current().pid());
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", "unix:///no/such/socket");
    assertThat(shell.run("secret list")).isEqualTo(
        new Result(ExitCode.UNAVAILABLE, "", "Error: there is no Workload API socket at /no/such/socket.\n"));
  }

  @Test
  void unconfiguredClientNamesWaysToGetIdentity() {
    assumeThat(Path.of(URI.create(SvidConfig.DEFAULT_SOCKET).getPath())).as("a real SPIRE agent").doesNotExist();
    Result result = shell.run("status");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(result.err()).contains("no other identity is configured", "spike context import", "spike init finish");
  }

  @Test
  void serverOutsideTrustRootIsRejected() {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_ADDR", nexus.address().toString());
    shell.environment.put("SPIKE_TRUST_ROOT_NEXUS", "other.example");
    Result result = shell.run("secret list");
    assertThat(result.exitCode()).isEqualTo(ExitCode.UNAVAILABLE);
    assertThat(result.err()).contains("failed mutual TLS authentication", "spiffe://spike.ist/spike/nexus")
        .hasLineCount(1);
  }

  @Test
  void malformedConfigurationIsUsageError() {
    shell.environment.put("SPIKE_ADDR", "127.0.0.1:1");
    assertThat(shell.run("secret list")).isEqualTo(new Result(ExitCode.USAGE, "",
        "Error: address '127.0.0.1:1' is not of the form https://host:port.\n"));
    shell.environment.remove("SPIKE_ADDR");
    shell.environment.put("SPIKE_TRUST_ROOT_NEXUS", "a,,b");
    assertThat(shell.run("secret list").err()).startsWith("Error: SPIKE_TRUST_ROOT_NEXUS has an empty element");
  }

  @Test
  void wrongTrustDomainErrorNamesSetting() {
    shell.environment.put("SPIFFE_ENDPOINT_SOCKET", endpoint);
    shell.environment.put("SPIKE_ADDR", nexus.address().toString());
    shell.environment.put("SPIKE_TRUST_DOMAIN", "other.example");
    assertThat(shell.run("secret list").err()).contains("set SPIKE_TRUST_DOMAIN=spike.ist");
  }
}
