package io.spike.chaos;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.testkit.Prerequisites;
import io.spike.testkit.process.ExternalServer;
import java.io.BufferedReader;
import java.io.IOException;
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
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** npm's oidc-provider, and a user who signs in there. */
final class OidcFixture {

  private static final Pattern FORM = Pattern.compile("(?s)<form[^>]* action=\"([^\"]+)\".*?</form>");
  private static final Pattern HIDDEN = Pattern.compile("<input type=\"hidden\" name=\"([^\"]+)\" value=\"([^\"]*)\"");

  private OidcFixture() {}

  static ExternalServer startProvider(Path home, int port) throws IOException, InterruptedException {
    Prerequisites.requireCommand("oidc-provider for node", "node", "-e", "require.resolve('oidc-provider')");
    try (InputStream script = OidcFixture.class.getResourceAsStream("oidc-provider.cjs")) {
      Files.copy(script, home.resolve("provider.cjs"));
    }
    return ExternalServer.start(home, port, "node", "provider.cjs", Integer.toString(port));
  }

  /** Runs the command, signs in at the URL that it prints, and returns its standard output. */
  static String login(ProcessBuilder command, String name) throws Exception {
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
