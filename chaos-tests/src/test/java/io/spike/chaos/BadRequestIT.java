package io.spike.chaos;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.Headers;
import io.spike.identity.SpiffeId;
import io.spike.identity.Tls;
import io.spike.testkit.process.ProcessCluster;
import io.spike.testkit.process.SharedCluster;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Malformed HTTP requests: each gets SPIKE's status and error code, and changes nothing. */
@ExtendWith(SharedCluster.class)
@Tag("slow")
@Tag("smoke")
class BadRequestIT {

  private static final String SECRETS = "/v1/store/secrets";
  private static final String BAD_REQUEST = "\"err\":\"api_bad_request\"";
  private static final int MORE_THAN_THE_LIMIT = 2 * 1024 * 1024 + 1;

  @ParameterizedTest
  @EnumSource(HttpClient.Version.class)
  void malformedRequestsAreRefusedAndChangeNothing(HttpClient.Version version, ProcessCluster cluster)
      throws Exception {
    try (ProcessCluster.Client client = cluster.client()) {
      client.spike().list();
      Http http = new Http(client, version,
          URI.create(client.spike().cluster().nodes().getFirst().address()));
      var before = client.spike().list();
      assertNoRoute(http.send("POST", "/v1/nowhere", "{}"), "POST /v1/nowhere");
      assertNoRoute(http.send("PUT", SECRETS, "{}"), "PUT " + SECRETS);
      assertNoRoute(http.send("POST", SECRETS + "?action=bogus", "{}"), "POST " + SECRETS + "?action=bogus");
      assertRejected(http.send("POST", SECRETS, "{\"path\":\"bad/json\",\"values\":{\"a\":\"b\"}"), 400, BAD_REQUEST);
      assertRejected(http.send("POST", SECRETS, "{\"path\":\"bad/json\",\"values\":{\"a\":1}}"), 400, BAD_REQUEST);
      assertRejected(http.send("POST", SECRETS, ""), 400, BAD_REQUEST);
      assertRejected(http.send("POST", SECRETS, "{\"path\":\"bad\\tpath\",\"values\":{\"a\":\"b\"}}"), 400,
          BAD_REQUEST);
      String huge = "{\"path\":\"bad/size\",\"values\":{\"a\":\"" + "x".repeat(MORE_THAN_THE_LIMIT) + "\"}}";
      HttpResponse<String> tooLarge = http.send("POST", SECRETS, huge);
      assertThat(tooLarge.statusCode()).isIn(400, 413);
      assertThat(tooLarge.headers().map().toString() + tooLarge.body()).contains("2097152");
      assertThat(client.spike().list()).isEqualTo(before);
    }
  }

  private static void assertNoRoute(HttpResponse<String> response, String route) {
    assertRejected(response, 400, BAD_REQUEST);
    assertThat(response.headers().firstValue(Headers.MESSAGE))
        .hasValueSatisfying(it -> assertThat(it).contains(route));
  }

  private static void assertRejected(HttpResponse<String> response, int status, String code) {
    assertThat(response.statusCode()).as(response.request().uri() + " " + response.body()).isEqualTo(status);
    assertThat(response.body()).contains(code);
    assertThat(response.version()).isEqualTo(response.request().version().orElseThrow());
  }

  /** A raw HTTP client with the SPIKE client's identity. */
  private record Http(HttpClient client, URI node) {

    Http(ProcessCluster.Client client, HttpClient.Version version, URI node) {
      this(HttpClient.newBuilder().sslContext(Tls.client(client.identity(), Http::isNexus))
          .sslParameters(Tls.parameters()).version(version).build(), node);
    }

    private static boolean isNexus(SpiffeId id) {
      return id.path().startsWith("/spike/nexus");
    }

    HttpResponse<String> send(String method, String target, String body) throws Exception {
      return client.send(
          HttpRequest.newBuilder(node.resolve(target)).version(client.version())
              .header("Content-Type", "application/json")
              .method(method, HttpRequest.BodyPublishers.ofString(body)).build(),
          HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
    }
  }
}
