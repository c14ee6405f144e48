package io.spike.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.nimbusds.jose.util.Base64URL;
import com.nimbusds.oauth2.sdk.util.URLUtils;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.spike.api.LoginOptionsAnswer;
import io.spike.api.access.MixUpDefense;
import io.spike.cli.command.Console;
import io.spike.cli.line.CommandException;
import io.spike.cli.login.CallbackServer.Redirect;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The responses that a real provider rarely gives. {@code OidcLoginIT} covers the usual ones. */
@Timeout(30)
class OidcFlowsTest {

  private final ByteArrayOutputStream err = new ByteArrayOutputStream();
  private final Console console = new Console(InputStream.nullInputStream(), System.out,
      new PrintStream(err, true, UTF_8),
      Map.of(), Path.of(""), false, (_, _) -> {
        throw new AssertionError("the flows do not call Nexus");
      });
  /** The token endpoint's responses: a status, a space and a body. */
  private final Queue<String> responses = new ConcurrentLinkedQueue<>();
  private final List<Long> waits = new ArrayList<>();
  private volatile boolean sendsIss;
  private HttpServer server;
  private String issuer;
  private OidcProvider provider;

  @BeforeEach
  void start() throws Exception {
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    issuer = "http://127.0.0.1:" + server.getAddress().getPort();
    server.createContext("/", exchange -> respond(exchange, switch (exchange.getRequestURI().getPath()) {
      case "/token" -> responses.remove();
      case "/device" ->
        "200 {'device_code':'d','user_code':'AB-CD','verification_url':'@/enter','interval':2,'expires_in':40}";
      default -> "200 {'issuer':'@','authorization_endpoint':'@/auth?p=1','token_endpoint':'@/token',"
          + "'device_authorization_endpoint':'@/device','authorization_response_iss_parameter_supported':" + sendsIss
          + "}";
    }));
    server.start();
    provider = discover(issuer);
  }

  @AfterEach
  void stop() {
    provider.close();
    server.stop(0);
  }

  @Test
  void deviceFlowBacksOffAndSurvivesOutage() throws Exception {
    responses.addAll(List.of("400 {'error':'authorization_pending'}", "400 {'error':'slow_down'}", "502 <html>",
        "200 {'id_token':'a.b.c'}"));

    assertThat(device()).isEqualTo("a.b.c");
    assertThat(waits).containsExactly(2L, 2L, 7L, 14L);
    assertThat(err.toString(UTF_8)).contains("AB-CD", issuer + "/enter");
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
      400 {'error':'access_denied'}  | 1 | denied the login
      400 {'error':'expired_token'}  | 1 | The code expired
      400 {'error':'slow_down'}      | 4 | The code expired
      401 {'error':'invalid_client'} | 1 | reported invalid_client
      200 {'access_token':'s3cret'}  | 1 | has no id_token
      200 {'id_token':s3cret}        | 1 | has no id_token
      503 down                       | 3 | responded with status 503
      """)
  void deviceFlowFailureReportsCause(String response, int polls, String message) {
    responses.addAll(List.of(response, response, response, response));

    assertThatThrownBy(this::device).isInstanceOf(CommandException.class).hasMessageContaining(message).message()
        .doesNotContain("s3cret");
    assertThat(waits).hasSize(polls);
  }

  @Test
  void redirectWithWrongStateIsRejectedAndLoginContinues() throws Exception {
    FutureTask<String> login = browser();
    Redirect request = authorizationRequest();
    String idToken = idToken(request.get("nonce"));
    responses.add("200 {'id_token':'" + idToken + "'}");

    assertThat(redirect(request, "state=other&code=c")).isEqualTo(400);
    assertThat(redirect(request, "code=c&state=" + request.get("state"))).isEqualTo(200);

    assertThat(login.get()).isEqualTo(idToken);
    assertThat(request.get("p")).isEqualTo("1");
    assertThat(request.get("scope")).isEqualTo("openid email");
  }

  @ParameterizedTest
  @CsvSource({"code=c, does not have the nonce", "code=c&iss=https://other.example, came from another issuer",
      "error=access_denied&error_description=not+today, denied the login: access_denied (not today)", "x, has no code"})
  void badRedirectOrNonceFailsLogin(String query, String message) throws Exception {
    FutureTask<String> login = browser();
    Redirect request = authorizationRequest();
    responses.add("200 {'id_token':'" + idToken("other") + "'}");

    redirect(request, query + "&state=" + request.get("state"));

    assertThatThrownBy(login::get).hasMessageContaining(message);
  }

  private void distrust() throws Exception {
    provider.close();
    provider = OidcProvider.discover(new LoginOptionsAnswer(issuer, "spike", List.of(), "", true, null, "", false),
        console);
  }

  @Test
  void deviceFlowIsRefusedForUntrustedProvider() throws Exception {
    distrust();

    assertThatThrownBy(this::device).hasMessageContaining("omit --device");
    assertThat(err.toString(UTF_8)).doesNotContain("AB-CD");
  }

  @ParameterizedTest
  @CsvSource({"false, ''", "true, ''", "false, &iss=https://sso.example", "true, &iss=@&iss=https://sso.example"})
  void untrustedProviderNeverReceivesAnotherProvidersCode(boolean claimsIss, String iss) throws Exception {
    sendsIss = claimsIss;
    distrust();
    FutureTask<String> login = browser();
    Redirect request = authorizationRequest();
    responses.add("200 {'id_token':'" + idToken(request.get("nonce")) + "'}");

    open(URI.create(request.get("redirect_uri"))
        .resolve("/callback?code=c&state=" + request.get("state") + iss.replace("@", issuer)));

    assertThatThrownBy(login::get).hasMessageContaining("its code was not used");
    assertThat(responses).as("the token endpoint's unused responses").hasSize(1);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void untrustedProviderLoginUsesIssParameterOrDedicatedRedirectUri(boolean withIss) throws Exception {
    sendsIss = withIss;
    distrust();
    FutureTask<String> login = browser();
    Redirect request = authorizationRequest();
    String idToken = idToken(request.get("nonce"));
    responses.add("200 {'id_token':'" + idToken + "'}");

    redirect(request, "code=c&state=" + request.get("state") + (withIss ? "&iss=" + issuer : ""));

    assertThat(login.get()).isEqualTo(idToken);
    assertThat(request.get("redirect_uri")).endsWith(withIss ? "/callback" : MixUpDefense.redirectSegment(issuer));
  }

  @Test
  void callbackPortInUseIsReported() {
    assertThatThrownBy(() -> BrowserFlow.idToken(provider, server.getAddress().getPort(), false, console))
        .hasMessageContaining("--callback-port");
  }

  @Test
  void discoveryRejectsUnexpectedIssuer() {
    assertThatThrownBy(() -> discover(issuer + "/realm")).hasMessageContaining("but Nexus expects");
  }

  @ParameterizedTest
  @ValueSource(strings = {"http://sso.example", "http://127.0.0.1.example", "http://localhost@sso.example", "file:///a",
      "-x", "a b"})
  void providerUrlsMustBeHttpsOrLoopback(String url) {
    assertThatThrownBy(() -> OidcProvider.secureUrl("issuer", url)).hasMessageContaining("is not an https URL");
  }

  private OidcProvider discover(String url) throws Exception {
    return OidcProvider.discover(
        new LoginOptionsAnswer(url, "spike", List.of("email", "openid"), "", false, null, "", false), console);
  }

  private String device() throws Exception {
    return DeviceFlow.idToken(provider, console, time -> waits.add(time.toSeconds()));
  }

  private FutureTask<String> browser() {
    FutureTask<String> login = new FutureTask<>(() -> BrowserFlow.idToken(provider, 0, false, console));
    Thread.startVirtualThread(login);
    return login;
  }

  private Redirect authorizationRequest() {
    String text = await().pollInterval(Duration.ofMillis(5)).until(() -> err.toString(UTF_8),
        printed -> printed.contains("/auth?") && printed.endsWith("\n"));
    return new Redirect("",
        URLUtils.parseParameters(text.substring(text.indexOf('?') + 1).lines().findFirst().orElseThrow()));
  }

  private static int redirect(Redirect request, String query) throws Exception {
    return open(URI.create(request.get("redirect_uri") + "?" + query));
  }

  private static int open(URI url) throws Exception {
    try (HttpClient client = HttpClient.newHttpClient()) {
      return client.send(HttpRequest.newBuilder(url).build(),
          BodyHandlers.discarding()).statusCode();
    }
  }

  private static String idToken(String nonce) {
    return Base64URL.encode("{\"alg\":\"RS256\"}") + "."
        + Base64.getUrlEncoder().withoutPadding().encodeToString(("{\"nonce\":\"" + nonce + "\"}").getBytes(UTF_8))
        + ".c";
  }

  private void respond(HttpExchange exchange, String response) throws IOException {
    try (exchange) {
      byte[] body = response.substring(4).replace('\'', '"').replace("@", issuer).getBytes(UTF_8);
      exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), body.length);
      exchange.getResponseBody().write(body);
    }
  }
}
