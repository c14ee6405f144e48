package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.identity.dev.HeldPorts;
import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import io.spike.testkit.process.Spike;
import java.io.BufferedReader;
import java.io.InputStream;
import java.net.CookieManager;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** {@code spike login} against npm's oidc-provider and a real cluster. */
@Tag("clients")
@ExtendWith(SharedCluster.class)
class OidcLoginIT {

  private static final Pattern FORM = Pattern.compile("(?s)<form[^>]* action=\"([^\"]+)\".*?</form>");
  private static final Pattern HIDDEN = Pattern.compile("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"");
  private static final int DENIED = 3;

  @Test
  @Timeout(180)
  void browserLoginDeviceLoginAndLogoutWork(ProcessCluster cluster, @TempDir Path home) throws Exception {
    Prerequisites.requireCommand("oidc-provider for node", "node", "-e", "require.resolve('oidc-provider')");
    try (InputStream script = OidcLoginIT.class.getResourceAsStream("oidc-provider.cjs")) {
      Files.copy(script, home.resolve("provider.cjs"));
    }
    Map<String, String> admin = cluster.environment();
    String address = Objects.requireNonNull(admin.get("VAULT_ADDR"));
    String bundle = Objects.requireNonNull(admin.get("VAULT_CACERT"));
    Map<String, String> user = Map.of("SPIKE_CONFIG", home.resolve("config.json").toString(), "SPIKE_CONTEXT", "work");
    int port = new HeldPorts().next();
    try (ExternalServer _ = ExternalServer.start(home, port, "node", "provider.cjs", Integer.toString(port))) {
      Spike
          .run(admin, "auth", "issuer", "create", "sso", "--issuer", "http://127.0.0.1:" + port, "--client-id", "spike",
              "--spiffe-id", "/sso/{sub}")
          .orFail();
      Spike.run(admin, "policy", "create", "--name", "sso-ann", "--spiffeid-pattern", "^spiffe://spike\\.ist/sso/ann$",
          "--path-pattern", "^sso/.*$", "--permissions", "read,write").orFail();

      assertThat(
          login(user, "ann", "login", "--addr", address, "--ca-bundle", bundle,
              "--issuer", "sso", "--no-browser", "--callback-port", "0"))
          .contains("as spiffe://spike.ist/sso/ann");
      Spike.run(user, "secret", "put", "sso/db", "owner=ann").orFail();

      Map<String, String> pipeline = new HashMap<>(Map.of("SPIKE_ADDR", address, "SPIKE_CA_BUNDLE",
          bundle));
      pipeline.put("SPIKE_TOKEN", login(user, "ann", "login", "--device", "--token-only").strip());
      assertThat(
          Spike.run(pipeline, "run", "sso/db", "--", "sh", "-c", "echo \"$owner ${SPIKE_TOKEN-unset}\"").orFail().out())
          .isEqualTo("ann unset\n");
      Spike.run(pipeline, "logout").orFail();
      Spike.Result revoked = Spike.run(pipeline, "whoami");
      assertThat(revoked.status()).isEqualTo(DENIED);
      assertThat(revoked.err()).contains("run 'spike login'");

      assertThat(Spike.run(user, "whoami").orFail().out()).contains("spiffe://spike.ist/sso/ann");
      assertThat(Spike.run(user, "logout").orFail().err()).isEmpty();
      assertThat(home.resolve("config.tokens.json")).doesNotExist();
    }
  }

  /** Runs the command, signs in at the URL that it prints, and returns its standard output. */
  private static String login(Map<String, String> environment, String name, String... arguments) throws Exception {
    ProcessBuilder command = Spike.command(arguments);
    command.environment().putAll(environment);
    Process process = command.start();
    try {
      BufferedReader err = process.errorReader();
      assertThat(err.readLine()).startsWith("To log in");
      signIn(URI.create(err.readLine().strip()), name);
      assertThat(err.lines()).isEmpty();
      assertThat(process.waitFor()).isZero();
      return new String(process.getInputStream().readAllBytes(), UTF_8);
    } finally {
      process.destroyForcibly();
    }
  }

  /** Submits each page's form, as a user who confirms everything. */
  private static void signIn(URI url, String name) throws Exception {
    try (HttpClient browser = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1)
        .cookieHandler(new CookieManager())
        .followRedirects(HttpClient.Redirect.NORMAL).build()) {
      HttpResponse<String> page = browser.send(HttpRequest.newBuilder(url).build(), BodyHandlers.ofString());
      for (Matcher form = FORM.matcher(page.body()); form.find(); form.reset(page.body())) {
        assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
        StringJoiner fields = new StringJoiner("&").add("login=" + name).add("password=any");
        HIDDEN.matcher(form.group()).results()
            .forEach(field -> fields.add(field.group(1) + "=" + URLEncoder.encode(field.group(2), UTF_8)));
        page = browser.send(HttpRequest.newBuilder(page.uri().resolve(form.group(1)))
            .header("Content-Type", "application/x-www-form-urlencoded")
            .POST(BodyPublishers.ofString(fields.toString()))
            .build(), BodyHandlers.ofString());
      }
      assertThat(page.statusCode()).as(page.body()).isEqualTo(200);
    }
  }
}
