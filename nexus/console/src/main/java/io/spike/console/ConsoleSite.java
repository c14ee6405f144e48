package io.spike.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The console at one origin, independent of the HTTP server that serves it. Immutable. */
public final class ConsoleSite {

  public static final String PATH = "/ui/";

  /** The redirect URI of a provider that must not share the usual one. */
  private static final Pattern OWN_REDIRECT = Pattern.compile(PATH + "provider-[0-9a-f]+");
  private static final String TEXT = "text/plain; charset=utf-8";
  private static final Map<String, String> CONTENT_TYPES = Map.of("index.html", "text/html; charset=utf-8", "main.js",
      "text/javascript; charset=utf-8", "style.css", "text/css; charset=utf-8", "icon.svg", "image/svg+xml");
  private static final Map<String, String> SECURITY_HEADERS = Map.of("Content-Security-Policy",
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; "
          + "form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'",
      "Cross-Origin-Opener-Policy", "same-origin", "Cross-Origin-Resource-Policy", "same-origin",
      // With no-referrer, browsers send "Origin: null" to the console's own origin.
      "Referrer-Policy", "same-origin", "X-Content-Type-Options", "nosniff", "Cache-Control", "no-store");

  private final String origin;
  private final String authority;
  private final String defaultPort;
  private final String config;

  /** A complete response, which always has the security headers. */
  @SuppressWarnings("ArrayRecordComponent") // never compared, and the body is wiped after it is sent
  public record Response(int status, Map<String, String> headers, byte[] body) {

    public Response {
      Map<String, String> all = new HashMap<>(headers);
      all.putAll(SECURITY_HEADERS);
      headers = Map.copyOf(all);
    }

    public static Response of(int status, String contentType, byte[] body) {
      return new Response(status, Map.of("Content-Type", contentType), body);
    }

    public static Response text(int status, String text) {
      return of(status, TEXT, (text + "\n").getBytes(UTF_8));
    }
  }

  private ConsoleSite(URI url, String config) {
    this.defaultPort = url.getScheme().equals("https") ? ":443" : ":80";
    this.authority = normalize(url.getRawAuthority());
    this.origin = url.getScheme() + "://" + authority;
    this.config = config;
  }

  /** A console that is opened by a one-time link. */
  public static ConsoleSite withLinkLogin(URI url) {
    return new ConsoleSite(url, "{\"login\":\"link\"}");
  }

  /** A site with a sign-in button for each of {@code issuers}: valid issuer names separated by commas, or empty. */
  public static ConsoleSite withOidcLogin(URI url, String issuers) {
    return new ConsoleSite(url, "{\"login\":\"oidc\",\"issuer\":\"" + issuers + "\"}");
  }

  /** The console's address, which is also its OAuth redirect URI. */
  public String url() {
    return origin + PATH;
  }

  /** Whether {@link #serve} is responsible for this path. */
  public static boolean serves(String path) {
    return path.equals("/") || (path + "/").startsWith(PATH);
  }

  /** Guards against DNS rebinding; null if the Host header names this site. */
  public @Nullable Response checkHost(@Nullable String host) {
    return host != null && normalize(host).equals(authority)
        ? null
        : Response.text(421, "Open the console at " + url() + ". A proxy must pass on the Host header.");
  }

  /** Guards against cross-site request forgery; null if the Origin header is absent or names this site. */
  public @Nullable Response checkOrigin(@Nullable String sender) {
    return sender == null || sender.equals(origin)
        ? null
        : Response.text(403, "Requests from other sites are not allowed. Open the console at " + url() + ".");
  }

  public Response serve(String method, String path) {
    if (!method.equals("GET") && !method.equals("HEAD")) {
      return new Response(405, Map.of("Allow", "GET, HEAD"), new byte[0]);
    }
    if (!path.startsWith(PATH)) {
      return new Response(302, Map.of("Location", PATH), new byte[0]);
    }
    String name = path.equals(PATH) || OWN_REDIRECT.matcher(path).matches()
        ? "index.html"
        : path.substring(PATH.length());
    if (name.equals("config.json")) {
      return Response.of(200, "application/json", config.getBytes(UTF_8));
    }
    String contentType = CONTENT_TYPES.get(name);
    return contentType == null ? Response.text(404, "Not found.") : Response.of(200, contentType, read(name));
  }

  private String normalize(String host) {
    String lower = host.toLowerCase(Locale.ROOT);
    return lower.endsWith(defaultPort) ? lower.substring(0, lower.length() - defaultPort.length()) : lower;
  }

  private static byte[] read(String name) {
    try (InputStream file = ConsoleSite.class.getResourceAsStream("site/" + name)) {
      if (file == null) {
        throw new IllegalStateException("the console's " + name + " is missing from this build");
      }
      return file.readAllBytes();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
