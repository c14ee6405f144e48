package io.spike.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.OAuth2Error;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.util.JSONObjectUtils;
import io.spike.api.LoginOptionsAnswer;
import io.spike.api.access.MixUpDefense;
import io.spike.cli.command.Console;
import io.spike.cli.connection.ExternalHttp;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import io.spike.identity.ExternalTls;
import java.io.IOException;
import java.net.URI;
import java.net.URISyntaxException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import net.minidev.json.JSONObject;

/** An OpenID Connect provider, as a public client sees it. Redirects are not followed. */
final class OidcProvider implements AutoCloseable {

  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final long MAX_RESPONSE_BYTES = 1 << 20;

  private final HttpClient client;
  private final LoginOptionsAnswer settings;
  private final JSONObject metadata;

  /** @param fields empty if the body is not a JSON object */
  record Response(URI source, int status, JSONObject fields) {

    /** The OAuth error code; empty if there is none. */
    String errorCode() {
      return Objects.toString(ErrorObject.parse(fields).getCode(), "");
    }

    /** Returns the fields, or throws the provider's error. */
    JSONObject requireSuccess() throws CommandException {
      requireNoError(source.toString(), ErrorObject.parse(fields));
      if (status != 200)
        throw providerError(source + " responded with status " + status);
      return fields;
    }

    /** The library's token response would also require an access token, which Azure AD B2C omits. */
    String idToken() throws CommandException {
      if (requireSuccess().get("id_token") instanceof String token && !token.isEmpty())
        return token;
      throw providerError(source + " has no id_token");
    }

    /** Omits the tokens. */
    @Override
    public String toString() {
      return "Response[" + source + "]";
    }
  }

  private OidcProvider(HttpClient client, LoginOptionsAnswer settings, JSONObject metadata) {
    this.client = client;
    this.settings = settings;
    this.metadata = metadata;
  }

  static OidcProvider discover(LoginOptionsAnswer settings, Console console)
      throws CommandException, InterruptedException {
    URI url = secureUrl("issuer", settings.issuer().replaceFirst("/$", "") + "/.well-known/openid-configuration");
    HttpClient.Builder builder = ExternalHttp.clientFor(url, console).version(HttpClient.Version.HTTP_1_1);
    try {
      if (!settings.caBundle().isEmpty()) {
        builder.sslContext(ExternalTls.trusting(settings.caBundle()));
      } else if (url.getScheme().equals("https")) {
        builder.sslContext(ExternalTls.context(null, null, console.environment()));
      }
    } catch (IOException e) {
      throw CommandException.usage(e.getMessage() + ".");
    }
    HttpClient client = builder.build();
    try {
      JSONObject metadata = send(client, HttpRequest.newBuilder(url)).requireSuccess();
      if (!settings.issuer().equals(metadata.get("issuer")))
        throw providerError(
            "its issuer is '" + metadata.get("issuer") + "', but Nexus expects '" + settings.issuer() + "'");
      return new OidcProvider(client, settings, metadata);
    } catch (CommandException | InterruptedException e) {
      client.shutdownNow();
      throw e;
    }
  }

  String issuer() {
    return settings.issuer();
  }

  /** Whether the provider might relay another one's login. */
  boolean isUntrusted() {
    return settings.untrusted();
  }

  /** Whether only Nexus has the client secret. */
  boolean isConfidential() {
    return settings.confidential();
  }

  boolean supportsIssParameter() {
    return "true".equals(metadata.getAsString(MixUpDefense.ISS_SUPPORTED));
  }

  ClientID clientId() {
    return new ClientID(settings.clientId());
  }

  Scope scope() {
    Scope scope = new Scope("openid");
    settings.scopes().forEach(scope::add);
    return scope;
  }

  boolean hasEndpoint(String name) {
    return metadata.get(name) instanceof String url && !url.isEmpty();
  }

  /** The URL of an endpoint in the discovery document. */
  URI endpoint(String name) throws CommandException {
    if (!hasEndpoint(name))
      throw providerError("its discovery document has no " + name);
    return secureUrl(name, metadata.getAsString(name));
  }

  /** Returns the response, also if it is an error. */
  Response post(HTTPRequest request) throws CommandException, InterruptedException {
    if (!settings.clientSecret().isEmpty())
      new ClientSecretPost(clientId(), new Secret(settings.clientSecret())).applyTo(request);
    return send(client, HttpRequest.newBuilder(request.getURI())
        .header("Content-Type", "application/x-www-form-urlencoded").POST(BodyPublishers.ofString(request.getBody())));
  }

  private static Response send(HttpClient client, HttpRequest.Builder builder)
      throws CommandException, InterruptedException {
    HttpRequest request = builder.header("Accept", "application/json").build();
    String reason;
    try {
      // A request's own timeout would not cover the response body.
      HttpResponse<String> response = client
          .sendAsync(request, BodyHandlers.limiting(BodyHandlers.ofString(UTF_8), MAX_RESPONSE_BYTES))
          .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      return new Response(request.uri(), response.statusCode(), parseFields(response.body()));
    } catch (ExecutionException e) {
      reason = Objects.requireNonNullElse(Objects.requireNonNullElse(e.getCause(), e).getMessage(), "cannot connect");
    } catch (TimeoutException _) {
      reason = "no response within " + TIMEOUT.toSeconds() + " s";
    }
    throw new CommandException(ExitCode.UNAVAILABLE,
        "The request to the identity provider at " + request.uri() + " failed: " + reason + ".");
  }

  private static JSONObject parseFields(String body) {
    try {
      return JSONObjectUtils.parse(body);
    } catch (ParseException _) {
      // Reported as the status or as a missing field. The parser's message could quote a token.
      return new JSONObject();
    }
  }

  static void requireNoError(String source, ErrorObject error) throws CommandException {
    if (error.getCode() == null || error.getCode().isEmpty())
      return;
    String detail = error.getCode() + (error.getDescription() == null ? "" : " (" + error.getDescription() + ")");
    throw OAuth2Error.ACCESS_DENIED.equals(error)
        ? new CommandException(ExitCode.DENIED, "The identity provider denied the login: " + detail + ".")
        : providerError(source + " reported " + detail);
  }

  /** Accepts https, and http for a literal loopback host. A name that resolves to loopback now might not later. */
  static URI secureUrl(String name, String text) throws CommandException {
    try {
      URI url = new URI(text);
      String host = url.getHost();
      if (host != null && ("https".equals(url.getScheme())
          || ("http".equals(url.getScheme()) && host.matches("localhost|127(\\.\\d{1,3}){3}|\\[::1]"))))
        return url;
    } catch (URISyntaxException _) {
      // Reported below.
    }
    throw providerError("its " + name + " '" + text + "' is not an https URL, or an http URL on loopback");
  }

  static CommandException providerError(String problem) {
    return new CommandException(ExitCode.UNAVAILABLE, "Cannot log in with the identity provider: " + problem + ".");
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
