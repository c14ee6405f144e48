package io.spike.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.console.ConsoleSite.Response;
import java.net.URI;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleSiteTest {

  private final ConsoleSite site = ConsoleSite.withOidcLogin(URI.create("https://Spike.example.org:443"), "sso");

  @ParameterizedTest
  @ValueSource(strings = {"", "main.js", "style.css", "icon.svg", "config.json"})
  void servesEachFileWithStrictContentSecurityPolicy(String name) {
    Response response = site.serve("GET", "/ui/" + name);

    assertThat(response.status()).isEqualTo(200);
    assertThat(response.body()).isNotEmpty();
    assertThat(response.headers().get("Content-Security-Policy")).startsWith("default-src 'none'")
        .doesNotContain("unsafe");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/ui/../ConsoleSite.class", "/ui//main.js", "/ui/missing"})
  void unknownPathReturns404(String path) {
    assertThat(site.serve("GET", path).status()).isEqualTo(404);
  }

  @Test
  void redirectsRootAndServesIssuerConfig() {
    assertThat(site.serve("GET", "/").headers()).containsEntry("Location", "/ui/");
    assertThat(site.serve("POST", "/ui/").status()).isEqualTo(405);
    assertThat(new String(site.serve("GET", "/ui/config.json").body(), UTF_8)).contains("\"issuer\":\"sso\"");
    assertThat(ConsoleSite.serves("/uix")).isFalse();
  }

  @Test
  void servesIndexAtProviderRedirectUri() {
    assertThat(site.serve("GET", "/ui/provider-0a1b").body()).isEqualTo(site.serve("GET", "/ui/").body());
    assertThat(site.serve("GET", "/ui/provider-0a1b/main.js").status()).isEqualTo(404);
  }

  @Test
  void acceptsItsOwnHostAndOrigin() {
    assertThat(site.url()).isEqualTo("https://spike.example.org/ui/");
    assertThat(site.checkHost("spike.example.org")).isNull();
    assertThat(site.checkHost("SPIKE.example.org:443")).isNull();
    assertThat(site.checkOrigin("https://spike.example.org")).isNull();
    assertThat(site.checkOrigin(null)).isNull();
  }

  @ParameterizedTest
  @NullSource
  @ValueSource(strings = {"", "other.example.org", "spike.example.org:8200", "spike.example.org.example.com"})
  void rejectsOtherHosts(String host) {
    assertThat(site.checkHost(host)).extracting(Response::status).isEqualTo(421);
  }

  @ParameterizedTest
  @ValueSource(strings = {"null", "http://spike.example.org", "https://spike.example.org:8443"})
  void rejectsOtherOrigins(String origin) {
    assertThat(site.checkOrigin(origin)).extracting(Response::status).isEqualTo(403);
  }
}
