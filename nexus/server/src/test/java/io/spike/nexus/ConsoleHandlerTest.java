package io.spike.nexus;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.console.ConsoleSite;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.http.MtlsServer;
import io.spike.nexus.http.ConsoleHandler;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.Test;

class ConsoleHandlerTest {

  private static final String LOGIN = "/v1/auth/cert/login";
  private static final String PROXY = "spiffe://spike.ist/proxy";

  @Test
  void loginThroughProxyWithClientCertificateIsRejected() throws Exception {
    DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofHours(1));
    Handler api = new Handler.Abstract() {
      @Override
      public boolean handle(Request request, Response response, Callback callback) {
        callback.succeeded();
        return true;
      }
    };
    try (SvidSource nexus = authority.svidSource(SpiffeId.parse("spiffe://spike.ist/spike/nexus"));
        SvidSource proxy = authority.svidSource(SpiffeId.parse(PROXY));
        MtlsServer server = MtlsServer.start(
            MtlsServer.Settings.of("console", new InetSocketAddress("127.0.0.1", 0), nexus, _ -> true, 1024)
                .withGracePeriod(Duration.ofMillis(100)).withStrangers(),
            ConsoleHandler.wrap(api, ConsoleSite.withOidcLogin(URI.create("https://localhost"), "")))) {
      RawHttps withSvid = new RawHttps(proxy, _ -> true, server.port());
      RawHttps withoutSvid = new RawHttps(
          () -> Tls.clientWithoutSvid(TrustBundle.of("spike.ist", authority.x509Bundle()), _ -> true), server.port(),
          "");

      assertThat(withSvid.get("/ui/config.json").body()).contains(PROXY, "without a client certificate");
      assertThat(withoutSvid.get("/ui/config.json").status()).isEqualTo(200);
      for (String header : List.of("X-Forwarded-For: 192.0.2.1", "Forwarded: for=192.0.2.1", "Via: 1.1 proxy",
          "Sec-Fetch-Site: same-origin")) {
        assertThat(withSvid.post(LOGIN, "", header).status()).as(header).isEqualTo(403);
        assertThat(withoutSvid.post(LOGIN, "", header).status()).as(header).isEqualTo(200);
      }
      assertThat(withSvid.post(LOGIN, "").status()).as("a workload's own request").isEqualTo(200);
    }
  }
}
