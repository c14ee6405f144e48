package io.spike.api.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Proxy;
import java.net.URI;
import java.net.http.HttpClient;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HttpsProxyTest {

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      https://idp.example        | ''                     | HTTP
      http://idp.example         | ''                     | DIRECT
      https://127.0.0.2:8200     | ''                     | DIRECT
      https://[::1]:8200         | ''                     | DIRECT
      https://idp.example        | *                      | DIRECT
      https://a.IDP.example      | other, idp.example     | DIRECT
      https://kube.default.svc   | .svc                   | DIRECT
      https://notidp.example     | idp.example,           | HTTP
      https://idp.example        | idp.example:443        | DIRECT
      https://idp.example:8443   | idp.example:443        | HTTP
      https://192.0.2.127        | 192.0.2.0/25           | DIRECT
      https://192.0.2.128        | 192.0.2.0/25           | HTTP
      """)
  void noProxyExemptsHosts(URI target, String exemptions, Proxy.Type expected) throws IOException {
    try (HttpClient client = HttpsProxy
        .clientFor(target, Map.of("https_proxy", "proxy.example:3128", "NO_PROXY", exemptions)).build()) {
      assertThat(client.proxy().orElseThrow().select(target)).extracting(Proxy::type).containsExactly(expected);
    }
  }

  @Test
  void unsupportedProxyFailsOnlyWhereNeeded() throws IOException {
    Map<String, String> environment = Map.of("HTTPS_PROXY", "socks5://ann:hunter2@proxy.example:1080");
    assertThatThrownBy(() -> HttpsProxy.clientFor(URI.create("https://idp.example"), environment))
        .hasMessageContaining("add idp.example to NO_PROXY").hasMessageNotContaining("hunter2");
    try (HttpClient client = HttpsProxy.clientFor(URI.create("https://localhost"), environment).build()) {
      assertThat(client.proxy()).isEmpty();
    }
  }
}
