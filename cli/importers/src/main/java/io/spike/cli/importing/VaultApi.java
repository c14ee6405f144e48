package io.spike.cli.importing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.cli.output.Renderer;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A Vault API client, with which an import calls the source Vault or this cluster's Vault-compatible API. Thread-safe.
 */
final class VaultApi {

  private static final int FORBIDDEN = 403;
  private static final int NOT_FOUND = 404;

  private final VaultTransport transport;
  private final @Nullable VaultToken token;

  /** For a client that authenticates with its certificate. */
  VaultApi(VaultTransport transport) {
    this.transport = transport;
    this.token = null;
  }

  /** For a client whose requests carry {@code token}. */
  VaultApi(VaultTransport transport, VaultToken token) {
    this.transport = transport;
    this.token = token;
  }

  /** An error response other than 404. */
  static final class StatusException extends IOException {
    private static final long serialVersionUID = 1L;
    private final int status;

    StatusException(int status, String message) {
      super("responded with status " + status + (message.isEmpty() ? "" : ": " + message));
      this.status = status;
    }

    /** Whether the error affects only this request, not the token or the server. */
    boolean isItemSpecific() {
      return status == 400 || status == FORBIDDEN;
    }
  }

  /** The response's {@code data}, which the caller closes; empty if not found. */
  Optional<RawJson> read(String path) throws IOException, InterruptedException {
    return call("GET", path, "", "data");
  }

  /**
   * The names below a path, with a slash after folders; empty if not found. OpenBao silently truncates a list at the
   * {@code pagination_limit} of the token's policy; Vault ignores {@code after} and repeats the list.
   */
  List<String> list(String path) throws IOException, InterruptedException {
    Set<String> names = new LinkedHashSet<>();
    List<String> page = listPage(path + "?list=true");
    while (names.addAll(page)) {
      page = listPage(path + "?list=true&after=" + URLEncoder.encode(page.getLast(), UTF_8));
    }
    return List.copyOf(names);
  }

  private List<String> listPage(String request) throws IOException, InterruptedException {
    return read(request).map(data -> data.members().get("keys")).filter(RawJson::isArray)
        .map(keys -> keys.elements().stream().map(RawJson::text).toList()).orElse(List.of());
  }

  /** The values of a version in a KV version 2 mount, which the caller closes; 0 for the latest. */
  Optional<RawJson> readVersion(String mount, String name, long version) throws IOException, InterruptedException {
    return read(encodePath(mount + "data/" + name) + "?version=" + version)
        .map(response -> response.members().get("data")).filter(RawJson::isObject);
  }

  void write(String path, String json) throws IOException, InterruptedException {
    call("POST", path, json, "data");
  }

  /** Returns one member of the response. */
  VaultFields post(String path, Map<String, Object> body, String member) throws IOException, InterruptedException {
    return VaultFields.of(call("POST", path, new String(Renderer.json(body), UTF_8), member).orElse(RawJson.NULL));
  }

  static String encodePath(String path) {
    return Arrays.stream(path.split("/", -1)).map(segment -> URLEncoder.encode(segment, UTF_8).replace("+", "%20"))
        .collect(Collectors.joining("/"));
  }

  private Optional<RawJson> call(String method, String path, String json, String member)
      throws IOException, InterruptedException {
    if (token != null) {
      token.renewIfDue();
    }
    HttpResponse<byte[]> response = transport.send(method, path, json);
    byte[] body = response.body();
    try {
      if (response.statusCode() == NOT_FOUND || response.statusCode() == 204) {
        return Optional.empty();
      }
      if (response.statusCode() == FORBIDDEN && token != null) {
        token.requireValid();
      }
      if (response.statusCode() != 200) {
        throw new StatusException(response.statusCode(), errors(body));
      }
      if (token != null && method.equals("GET")) {
        token.recordReadablePath(path);
      }
      return Optional.ofNullable(RawJson.parse(body).members().get(member));
    } catch (BadMessageException e) {
      throw new IOException("the response is not from Vault: check the URL", e);
    } finally {
      Arrays.fill(body, (byte) 0);
    }
  }

  private static String errors(byte[] body) {
    try {
      RawJson errors = RawJson.parse(body).members().get("errors");
      return errors == null
          ? ""
          : errors.elements().stream().map(RawJson::text).collect(Collectors.joining("; ")).replaceAll("\\s+", " ")
              .strip();
    } catch (BadMessageException _) {
      return "";
    }
  }
}
