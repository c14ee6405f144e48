package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import io.spike.identity.TrustBundle;
import io.spike.identity.dev.DevAuthority;
import io.spike.identity.dev.DevSvidSource;
import io.spike.identity.http.MtlsRequest;
import io.spike.identity.http.MtlsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(120)
class BoringSslTest {

  private static final SpiffeId WORKLOAD = new SpiffeId("spike.ist", "/workload");
  private static final String NO_CERTIFICATE = "the peer presented no certificate";

  private final DevAuthority authority = DevAuthority.create("spike.ist", Duration.ofMinutes(10));
  private final DevSvidSource nexus = authority.svidSource(new SpiffeId("spike.ist", "/spike/nexus"));
  private final DevSvidSource workload = authority.svidSource(WORKLOAD);
  private MtlsServer server;

  /** Returns the request's body, with the caller's identity in a header. */
  private static final class Echo extends Handler.Abstract {
    @Override
    public boolean handle(Request request, Response response, Callback callback) throws IOException {
      try {
        response.getHeaders().put("Peer", MtlsRequest.peer(request).toString());
      } catch (PeerRefusedException e) {
        response.getHeaders().put("Peer", e.getMessage());
      }
      response.write(true, ByteBuffer.wrap(MtlsRequest.readBody(request)), callback);
      return true;
    }
  }

  @BeforeEach
  void start() throws IOException {
    server = MtlsServer.start(MtlsServer.Settings
        .of("test", new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), nexus, _ -> true, 1 << 20)
        .withStrangers(), null, BoringSsl.load().orElseThrow(), new Echo());
  }

  @AfterEach
  void stop() {
    server.close();
    nexus.close();
    workload.close();
  }

  private SSLContext anonymous() {
    return Tls.clientWithoutSvid(TrustBundle.of("spike.ist", authority.x509Bundle()), _ -> true);
  }

  private HttpResponse<byte[]> post(HttpClient client, byte[] body) throws Exception {
    return client.send(HttpRequest.newBuilder(URI.create("https://127.0.0.1:" + server.port()))
        .POST(HttpRequest.BodyPublishers.ofByteArray(body)).build(), HttpResponse.BodyHandlers.ofByteArray());
  }

  private String peer(HttpClient client) throws Exception {
    return post(client, new byte[0]).headers().firstValue("Peer").orElseThrow();
  }

  @ParameterizedTest
  @CsvSource({"HTTP_1_1, TLSv1.2", "HTTP_1_1, TLSv1.3", "HTTP_2, TLSv1.2", "HTTP_2, TLSv1.3"})
  @Tag("slow")
  void servesLargeBodiesWithAndWithoutClientCertificate(HttpClient.Version version, String protocol) throws Exception {
    byte[] body = new byte[1 << 20];
    new Random(1).nextBytes(body);
    for (Map.Entry<String, SSLContext> caller : Map
        .of(NO_CERTIFICATE, anonymous(), WORKLOAD.toString(), Tls.client(workload, _ -> true)).entrySet()) {
      try (HttpClient client = HttpClient.newBuilder().version(version).sslContext(caller.getValue())
          .sslParameters(new SSLParameters(null, new String[]{protocol})).build()) {
        HttpResponse<byte[]> response = post(client, body);
        assertThat(response.body()).isEqualTo(body);
        assertThat(response.version()).isEqualTo(version);
        assertThat(response.sslSession().orElseThrow().getProtocol()).isEqualTo(protocol);
        assertThat(peer(client)).isEqualTo(caller.getKey());
      }
    }
  }

  @Test
  void untrustedCertificateFailsTheHandshakeAndLostTrustEachRequest() throws Exception {
    try (HttpClient connected = HttpClient.newBuilder().sslContext(Tls.client(workload, _ -> true)).build();
        HttpClient later = HttpClient.newBuilder().sslContext(Tls.client(workload, _ -> true)).build()) {
      assertThat(peer(connected)).isEqualTo(WORKLOAD.toString());
      nexus.replaceBundles(Map.of("other.org", authority.x509Bundle()));
      assertThat(peer(connected)).isEqualTo("there is no trust bundle for trust domain spike.ist");
      assertThatThrownBy(() -> peer(later)).isInstanceOf(IOException.class);
    }
  }

  @Test
  void newConnectionsGetTheRotatedSvid() throws Exception {
    SSLContext context = anonymous();
    for (int i = 0; i < 3; i++) {
      try (HttpClient client = HttpClient.newBuilder().sslContext(context).build()) {
        assertThat(post(client, new byte[0]).sslSession().orElseThrow().getPeerCertificates()[0])
            .isEqualTo(nexus.current().chain().getFirst());
      }
      nexus.rotate();
    }
  }

  @Test
  void cipherSuiteWithoutAeadIsRefused() {
    try (HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).sslContext(anonymous())
        .sslParameters(new SSLParameters(new String[]{"TLS_ECDHE_ECDSA_WITH_AES_128_CBC_SHA"}, new String[]{"TLSv1.2"}))
        .build()) {
      assertThatThrownBy(() -> peer(client)).isInstanceOf(IOException.class);
    }
  }
}
