package io.spike.cli.ui;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.spike.client.ClientSettings;
import io.spike.client.SpikeClient;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.HeldPorts;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The proxy's own checks, with a client whose cluster is down: 503 shows that a request was forwarded. */
class ConsoleProxyTest {

  private static final String WHOAMI = "GET /v1/acl/whoami";

  @AutoClose
  private final HeldPorts ports = new HeldPorts();
  @AutoClose
  private final SvidSource identity = DevAuthority.create("spike.ist", Duration.ofHours(1))
      .svidSource(SpiffeId.parse("spiffe://spike.ist/ann"));
  @AutoClose
  private final SpikeClient client;
  @AutoClose
  private final ConsoleProxy proxy;
  private final URI link;
  private final String linkToken;

  ConsoleProxyTest() throws IOException {
    client = SpikeClient.open(ClientSettings.of(List.of("https://127.0.0.1:" + ports.next()), identity, _ -> true)
        .withDeadline(Duration.ofMillis(100)));
    proxy = ConsoleProxy.start(0, client);
    link = URI.create(proxy.link());
    linkToken = proxy.link().substring(proxy.link().indexOf('=') + 1);
  }

  @Test
  void loginLinkTokenCanBeExchangedForSessionOnlyOnce() throws IOException {
    assertThat(send("POST /ui/session", "wrong")).startsWith("HTTP/1.1 401");
    assertThat(send(WHOAMI, linkToken)).startsWith("HTTP/1.1 401");

    assertThat(send(WHOAMI, session())).startsWith("HTTP/1.1 503");
    assertThat(send("POST /ui/session", linkToken)).startsWith("HTTP/1.1 401");
  }

  @Test
  void otherHostsAndOriginsAreRejectedDespiteSession() throws IOException {
    String session = session();

    assertThat(send(WHOAMI, session, "Host: example.org:" + link.getPort())).startsWith("HTTP/1.1 421");
    assertThat(send(WHOAMI, session, "Host: " + link.getAuthority() + "\r\nOrigin: http://127.0.0.1:1"))
        .startsWith("HTTP/1.1 403");
  }

  @Test
  void onlyConsoleEndpointsAreForwarded() throws IOException {
    String session = session();

    for (String request : List.of("POST /v1/operator/recover", "POST /v1/tenants?action=erase",
        "POST /v1/tenants?action=list&action=erase", "POST /v1/acl/logout", "POST /v1/secrets/destroy",
        "POST /v1/acl/issuers")) {
      assertThat(send(request, session)).startsWith("HTTP/1.1 400").contains("forwards only");
    }
  }

  private String session() throws IOException {
    String response = send("POST /ui/session", linkToken);
    assertThat(response).startsWith("HTTP/1.1 200");
    return response.substring(response.indexOf("\r\n\r\n") + 4);
  }

  private String send(String request, String token) throws IOException {
    return send(request, token, "Host: " + link.getAuthority());
  }

  /** The JDK's client does not let callers set Host. */
  private String send(String request, String token, String headers) throws IOException {
    try (Socket socket = new Socket(link.getHost(), link.getPort())) {
      socket.getOutputStream().write((request + " HTTP/1.1\r\n" + headers + "\r\nAuthorization: Bearer " + token
          + "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8);
    }
  }
}
