package io.spike.cli.login;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.line.CommandException;
import io.spike.cli.line.ExitCode;
import java.net.URLDecoder;
import java.util.HashMap;
import java.util.Map;

/**
 * The parameters of an OAuth provider's response or redirect. Not a record, so that {@code toString} cannot reveal a
 * token.
 */
final class OAuthResponse {

  private static final int OK = 200;

  private final String source;
  private final int status;
  private final Map<String, String> parameters = new HashMap<>();

  private OAuthResponse(String source, int status) {
    this.source = source;
    this.status = status;
  }

  /**
   * A body that is not a JSON object has no parameters.
   *
   * @param source names the response in errors
   */
  static OAuthResponse fromJson(String source, int status, byte[] body) {
    OAuthResponse response = new OAuthResponse(source, status);
    try (RawJson json = RawJson.parse(body)) {
      if (json.isObject())
        json.members().forEach((name, value) -> response.parameters.put(name, value.isNull() ? "" : value.text()));
    } catch (BadMessageException _) {
      // Reported as the status or as a missing parameter.
    }
    return response;
  }

  /** Parses the raw query of a valid URI. */
  static OAuthResponse fromQuery(String query) {
    OAuthResponse response = new OAuthResponse("its redirect", OK);
    for (String pair : query.split("&", -1)) {
      String[] parts = pair.split("=", 2);
      // A repeated parameter then matches nothing, so an iss in the redirect URI cannot hide the provider's own.
      response.parameters.merge(parts[0], parts.length == 2 ? URLDecoder.decode(parts[1], UTF_8) : "",
          (first, second) -> first + " " + second);
    }
    return response;
  }

  int status() {
    return status;
  }

  /** The parameter's value; empty if it is missing. */
  String get(String name) {
    return parameters.getOrDefault(name, "");
  }

  String require(String name) throws CommandException {
    if (get(name).isEmpty())
      throw OidcProvider.providerError(source + " has no " + name);
    return get(name);
  }

  /** Returns this response, or throws the provider's error. */
  OAuthResponse requireSuccess() throws CommandException {
    String error = get("error");
    String detail = get("error_description").isEmpty() ? error : error + " (" + get("error_description") + ")";
    if (error.equals("access_denied"))
      throw new CommandException(ExitCode.DENIED, "The identity provider denied the login: " + detail + ".");
    if (!error.isEmpty())
      throw OidcProvider.providerError(source + " reported " + detail);
    if (status != OK)
      throw OidcProvider.providerError(source + " responded with status " + status);
    return this;
  }
}
