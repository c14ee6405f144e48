package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.chaos.cluster.Shell;
import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The client archive, unpacked in another directory, with no Java in JAVA_HOME or on PATH. */
@Tag("packaging")
@ExtendWith(SharedCluster.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(180)
class ClientPackageIT {

  private static final String SECRET = "client-package/db";

  private final Map<String, String> variables = new HashMap<>();
  private Path packages;
  private Path home;

  @BeforeAll
  void buildAndUnpack(ProcessCluster cluster, @TempDir Path directory) throws Exception {
    packages = directory.resolve("packages");
    Spike.run(Map.of(), "package", "--client", packages.toString()).orFail();
    Path destination = Files.createDirectory(directory.resolve("a place"));
    Shell.run(new ProcessBuilder("tar", "-C", destination.toString(), "-xzf", list(packages).getFirst().toString()));
    home = list(destination).getFirst();
    // With this option, the JVM fails unless it can use the AOT cache.
    Files.writeString(home.resolve("lean.flags"), "-XX:AOTMode=on\n", StandardOpenOption.APPEND);
    variables.putAll(cluster.environment());
    variables.putAll(Map.of("PATH", "/none", "JAVA_HOME", "/none", "SPIKE_CONFIG", directory + "/config.json"));
    run("secret", "put", SECRET, "password=s3cret").orFail();
  }

  @Test
  void installPageWorks(ProcessCluster cluster) throws Exception {
    InstallPage.CLIENT_PACKAGE.assertOutputIn(cluster.directory().resolveSibling("install-client"), packages);
  }

  @Test
  void nameDiffersFromPatternOfFullArchive() throws Exception {
    assertThat(list(packages)).singleElement().matches(file -> !file.getFileName().toString().contains("-linux-"));
  }

  @Test
  void serverCommandsAndJarsAreLeftOut() throws Exception {
    assertThat(list(home.resolve("lib"))).map(jar -> jar.getFileName().toString()).isNotEmpty()
        .noneMatch(name -> name.matches(".*(nexus|keeper|store|raft|dev|rocksdb|netty|jetty|linux).*"));
    assertThat(run("help").orFail().out()).contains("secret", "operator");
    for (String command : List.of("nexus", "keeper", "sync", "bootstrap", "dev ps", "tenant hold-key",
        "operator backup", "operator raft", "operator import-cipher-key")) {
      Spike.Result result = run(command.split(" "));
      assertThat(result.status()).as(command).isEqualTo(1);
      assertThat(result.err()).as(command).contains("is not in the client package");
    }
  }

  /** Covers the commands that no other test here runs. */
  @Test
  void runtimeHasEveryModuleThatOwnCodeUses() throws Exception {
    List<String> arguments = new ArrayList<>(List.of("--print-module-deps", "--ignore-missing-deps"));
    list(home.resolve("lib")).stream().filter(jar -> jar.getFileName().toString().startsWith("spike-"))
        .forEach(jar -> arguments.add(jar.toString()));
    StringWriter used = new StringWriter();
    ToolProvider.findFirst("jdeps").orElseThrow().run(new PrintWriter(used), new PrintWriter(used),
        arguments.toArray(String[]::new));

    // Only servers call ForeignAgents.refuse, which needs java.management.
    assertThat(Files.readString(home.resolve("runtime/release")) + "java.management")
        .contains(used.toString().strip().split(","));
  }

  @Test
  void runKeepsCallersVariables() throws Exception {
    Map<String, String> all = EnvironmentCheck.awkwardVariables();
    all.putAll(variables);
    EnvironmentCheck.assertRunOnlyAdds(Map.entry("password", "s3cret"), SECRET, all, home.resolve("bin/spike"));
  }

  @Test
  void runStartsChildProcessOnOtherSystems() {
    Map<String, String> portable = new HashMap<>(variables);
    portable.put("SPIKE_PLATFORM", "portable");
    assertThat(Spike.runScript(portable, home.resolve("bin/spike").toString(), "run", "--env-names", SECRET, "--",
        "/bin/sh", "-c", "echo $PASSWORD; exit 7")).isEqualTo(new Spike.Result(7, "s3cret\n", ""));
  }

  @Test
  void yamlIsWrittenAndRead(@TempDir Path directory) throws Exception {
    assertThat(run("secret", "get", SECRET, "-f", "yaml").orFail().out()).contains("password: s3cret");
    Path file = Files.writeString(directory.resolve("policies.yaml"), """
        name: client-package
        spiffeidPattern: ^spiffe://spike\\.ist/client-package$
        pathPattern: ^client-package/.*$
        permissions: [read]
        """);
    run("policy", "apply", "--file", file.toString()).orFail();
  }

  @Test
  void consoleIsServedWithAotCache() throws Exception {
    Process ui = command("ui", "--no-browser").start();
    try (InputStream page = URI.create(ui.inputReader().readLine()).toURL().openStream()) {
      assertThat(new String(page.readAllBytes(), UTF_8)).contains("<html");
      assertThat(Path.of("/proc/" + ui.pid() + "/maps")).content().contains(home + "/spike.aot");
    } finally {
      ui.destroyForcibly().waitFor();
    }
  }

  @Test
  void importerAuthenticatesAtProxy() throws Exception {
    try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      proxy.setSoTimeout(60_000);
      ProcessBuilder command = command("operator", "import", "--from-vault", "https://vault.invalid:8200", "--dry-run");
      command.environment().put("HTTPS_PROXY", "http://ann:pass@127.0.0.1:" + proxy.getLocalPort());
      Process importer = command.start();
      try {
        assertThat(RestrictedHostIT.challenge(proxy)).startsWith("CONNECT vault.invalid:8200 HTTP/1.1");
        assertThat(RestrictedHostIT.challenge(proxy)).anyMatch(line -> line.startsWith("Proxy-Authorization: Basic"));
      } finally {
        importer.destroyForcibly().waitFor();
      }
    }
  }

  @Test
  void oidcLoginWorks(@TempDir Path directory) throws Exception {
    try (HeldPorts ports = new HeldPorts()) {
      int port = ports.next();
      try (ExternalServer _ = OidcFixture.startProvider(directory, port)) {
        run("auth", "issuer", "create", "laptops", "--issuer", "http://127.0.0.1:" + port, "--client-id", "spike",
            "--spiffe-id", "/laptops/{sub}").orFail();
        ProcessBuilder login = command("login", "--addr", Objects.requireNonNull(variables.get("VAULT_ADDR")),
            "--ca-bundle", Objects.requireNonNull(variables.get("VAULT_CACERT")), "--issuer", "laptops", "--no-browser",
            "--callback-port", "0");
        login.environment().clear();
        login.environment().putAll(Map.of("SPIKE_CONFIG", directory + "/config.json", "SPIKE_CONTEXT", "work"));

        assertThat(OidcFixture.login(login, "ann")).contains("as spiffe://spike.ist/laptops/ann");
      }
    }
  }

  private Spike.Result run(String... arguments) {
    return Spike.runScript(variables, home.resolve("bin/spike").toString(), arguments);
  }

  private ProcessBuilder command(String... arguments) {
    ProcessBuilder command = new ProcessBuilder(home.resolve("bin/spike").toString());
    command.command().addAll(List.of(arguments));
    command.environment().clear();
    command.environment().putAll(variables);
    return command;
  }

  private static List<Path> list(Path directory) throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files.toList();
    }
  }
}
