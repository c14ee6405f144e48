package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.InProcessCli;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.Spike;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Runs the cases of docs/getting-started/applications.md with real programs. Only paths and addresses are replaced. */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@SuppressWarnings("NullAway.Init")
class ApplicationsIT {

  private static final int ROTATIONS = 10;
  /** Opens a connection for each query, and finishes the current one before it stops. */
  private static final String SHOP = """
      #!/usr/bin/env python3
      import os, signal, subprocess, sys, yaml
      stop = []
      signal.signal(signal.SIGTERM, lambda *_: stop.append(True))
      database = yaml.safe_load(open(sys.argv[2]))["database"]
      queries = 0
      while not stop:
          url = f"postgres://{database['user']}@127.0.0.1:{os.environ['PGPORT']}/shop"
          result = subprocess.run(["psql", "-Xwq", url, "-c", "select pg_sleep(0.1)"], capture_output=True, text=True,
                                  env=os.environ | {"PGPASSWORD": database["password"]})
          queries += 1
          if result.returncode or queries == 1:
              print("FAILED " + result.stderr if result.returncode else "works with " + database["password"], flush=True)
      """;

  private final HeldPorts ports = new HeldPorts();
  private ProcessCluster cluster;
  private Map<String, String> admin;
  private Path directory;
  private String addresses;

  @BeforeAll
  void createRole(@TempDir Path temporary) throws Exception {
    // Not the shared cluster, where the page's issuer would be visible to every tenant.
    int second = ports.next();
    int third = ports.next();
    cluster = ProcessCluster.start(temporary.resolve("cluster"), "--set",
        "nexus-2:SPIKE_NEXUS_VAULT_PORT=127.0.0.1:" + second,
        "--set", "nexus-3:SPIKE_NEXUS_VAULT_PORT=127.0.0.1:" + third);
    admin = cluster.environment();
    directory = temporary;
    addresses = admin.get("VAULT_ADDR") + ",https://localhost:" + second + ",https://localhost:" + third;
    Files.copy(Path.of(String.valueOf(admin.get("VAULT_CACERT"))), directory.resolve("ca.crt"));
    Script.run(directory, admin, 0, block("spike auth issuer create"));
  }

  @AfterAll
  void close() throws IOException {
    try (ports) {
      cluster.close();
    }
  }

  /** The page's code block with this text, for this machine. */
  private String block(String text) throws IOException {
    return rawBlock(text).replaceAll("/etc/(shop|nginx)|/usr/local/bin", directory.toString()).replace("/usr/bin/", "")
        .replace("https://spike.example.org:8200", addresses);
  }

  private static String rawBlock(String text) throws IOException {
    return Pattern.compile("(?s)```\\w+\n(.*?)```")
        .matcher(Files.readString(Spike.root().resolve("docs/getting-started/applications.md"))).results()
        .map(found -> found.group(1)).filter(block -> block.contains(text)).findFirst().orElseThrow();
  }

  private String admin(String command) {
    return InProcessCli.run(admin, command.split(" ")).orFail().out();
  }

  @Test
  void laptopGetsFolderConnectionStringAndOverride() throws Exception {
    Files.writeString(directory.resolve(".env"), "LOG_LEVEL=debug\n");
    String output = Script.run(directory, admin, 0,
        block("spike secret put dev/") + block("npm start").replace("npm start", "env"));
    assertThat(output.lines()).containsAll(block("STRIPE_KEY=").lines().toList());
  }

  @Test
  void nginxServesReplacedCertificateWithoutFailedRequest() throws Exception {
    Prerequisites.requireCommand("nginx", "nginx", "-v");
    // scripts/test/first-year.sh runs that unit under systemd.
    assertThat(Spike.root().resolve("examples/applications/nginx-certificate.service"))
        .hasContent(rawBlock("Description=Certificate for nginx"));
    int port = ports.next();
    Files.writeString(directory.resolve("nginx.conf"), """
        pid nginx.pid;
        events {}
        http {
          access_log off;
          client_body_temp_path t; proxy_temp_path t; fastcgi_temp_path t; uwsgi_temp_path t; scgi_temp_path t;
          server { listen 127.0.0.1:%d ssl; ssl_certificate site.crt; ssl_certificate_key site.key; return 200 ok; }
        }
        """.formatted(port));
    Path office = Files.createDirectory(directory.resolve("office"));
    String issue = "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=$NAME -keyout site.key "
        + "-out site.crt; " + block("crt=@site.crt");
    Script.run(office, admin, 0, "NAME=old; " + issue);
    String request = "curl -ksS --noproxy '*' -w '%{certs}' https://127.0.0.1:" + port;
    try (Script nginx = Script.start(directory, Map.of(), block("daemon off").replace("spike run", "exec spike run")
        .replace("-- nginx", "-- nginx -p " + directory + " -c nginx.conf -e stderr"));
        Script visitor = Script.start(directory, Map.of(), "until " + request + " &> /dev/null; do sleep 0.1; done; "
            + "while :; do " + request + " | grep -m 1 Subject: || echo FAILED; done")) {
      visitor.awaitOutput("CN ?= ?old");
      Script.run(office, admin, 0, "NAME=new; " + issue);
      visitor.awaitOutput("(CN ?= ?new.*){20}");
      assertThat(visitor.output()).doesNotContain("FAILED");
      assertThat(nginx.output()).isEqualTo(block("sending SIGHUP"));
      visitor.close();

      nginx.signal("QUIT");
      nginx.assertExitsWith(0);
    }
  }

  @Test
  void vaultAgentRendersItsTemplate() throws Exception {
    Prerequisites.requireCommand("Vault", "vault", "version");
    admin("secret put shop/db password=for-agent");
    Files.writeString(directory.resolve("role-id"), "shop");
    Files.writeString(directory.resolve("agent.hcl"),
        block("auto_auth").replace(addresses, addresses.split(",", -1)[0]));
    Script.run(directory, Map.of("no_proxy", "localhost"), 0, "exec vault agent -config=agent.hcl -exit-after-auth");
    assertThat(directory.resolve("password")).hasContent("for-agent");
  }

  /** It leaves the cluster stopped. */
  @Test
  @Order(Integer.MAX_VALUE)
  void serviceSurvivesRotationsFailoverAndRebootDuringOutage() throws Exception {
    Prerequisites.requireCommand("PostgreSQL", "pg_config");
    assertThat(Spike.root().resolve("examples/applications/shop.service")).hasContent(rawBlock("Description=Shop"));
    Files.writeString(directory.resolve("shop"), SHOP).toFile().setExecutable(true);
    Files.writeString(directory.resolve("shop.yaml.tpl"), block("|yaml}}"));
    Script.run(directory, Map.of(), 0, block("/dev/urandom") + "cp offline-key spike-offline-key");
    try (Script postgres = Script.start(directory, Map.of(), "exec " + Spike.root().resolve("examples/postgres.sh"))) {
      try {
        postgres.awaitOutput("listening on");
        String port = postgres.output().replaceFirst("(?s).*127.0.0.1:(\\d+).*", "$1");
        String service = block("Description=Shop").replaceFirst("(?s).*Environment=(.*?)\nExecStart=(.*?)\n#.*",
            "$1 exec $2");
        Map<String, String> systemd = Map.of("CREDENTIALS_DIRECTORY", directory.toString(), "STATE_DIRECTORY",
            directory.toString(), "PGPORT", port);
        String password = rotateUnderLoad(port, systemd, service);

        cluster.killAll();
        try (Script shop = Script.start(directory, systemd, "SPIKE_HTTP_CLIENT_TIMEOUT=1s " + service)) {
          shop.awaitOutput("offline copy of .*works with " + Pattern.quote(password));
          shop.signal("TERM");
          shop.assertExitsWith(0);
        }
      } finally {
        // Its trap removes the server's data.
        postgres.process().destroy();
        postgres.process().waitFor();
      }
    }
  }

  /** Returns the last password. */
  private String rotateUnderLoad(String port, Map<String, String> systemd, String service) throws Exception {
    Files.writeString(directory.resolve("targets.yaml"),
        "targets: {db: {kind: postgresql, url: 'jdbc:postgresql://127.0.0.1:"
            + port + "/shop', admin: db/admin, secrets: {shop/db: [shop_a, shop_b]}}}");
    admin("secret put db/admin username=rotator password=admin-Zr7m2VcN");
    admin("secret put shop/db username=shop_a password=first-Kp4x9TqW");
    admin("access grant spiffe://spike.ist/rotator shop/ --as rotator");
    admin("access grant spiffe://spike.ist/rotator db/ --as rotator");
    admin("secret rotation set shop/db --target db --every 30d");
    try (Script _ = Script.start(directory, admin, "exec spike dev as --data-dir " + cluster.directory()
        + " spiffe://spike.ist/rotator -- spike rotator --targets targets.yaml");
        Script shop = Script.start(directory, systemd, service)) {
      shop.awaitOutput("works with first-Kp4x9TqW");
      for (int rotation = 1; rotation <= ROTATIONS; rotation++) {
        if (rotation == ROTATIONS / 2)
          cluster.kill("leader");
        // It exits with 5 until the service's last read has reached the audit log.
        await().atMost(Script.TIMEOUT)
            .until(() -> InProcessCli.run(admin, "secret", "rotate", "shop/db"), result -> result.status() != 5)
            .orFail();
        shop.awaitOutput("(works with .*?){" + (rotation + 1) + "}");
      }
      shop.signal("TERM");
      shop.assertExitsWith(0);
      assertThat(shop.output()).doesNotContain("FAILED");
      assertThat(shop.output().lines().filter(line -> line.startsWith("works"))).hasSize(ROTATIONS + 1);
      return admin("secret get shop/db password").strip();
    }
  }
}
