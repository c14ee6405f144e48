package io.spike.chaos.workload;

import io.spike.api.Headers;
import io.spike.api.Position;
import io.spike.chaos.history.Api;
import io.spike.chaos.history.Outcome;
import io.spike.chaos.history.Request;
import io.spike.chaos.history.Result;
import io.spike.chaos.http.Call;
import io.spike.chaos.http.Response;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import tools.jackson.databind.JsonNode;

/** Translates requests on secrets to the native and Vault APIs. Uses only routes that the last release has too. */
final class SecretCalls {

  private static final String CANARY = "canary";

  private final String canary;

  /** @param canary a value that every written version contains */
  SecretCalls(String canary) {
    this.canary = canary;
  }

  /** @param path {@code tenants/NAME/...} */
  Call toHttpCall(Request request, String path) {
    Map<String, String> values = new HashMap<>(request.data());
    values.put(CANARY, canary);
    return request.api() == Api.NATIVE ? nativeCall(request, path, values) : vaultCall(request, path, values);
  }

  private static Call nativeCall(Request request, String path, Map<String, String> values) {
    return switch (request.action()) {
      case READ -> read(path, 0);
      case PUT -> Call.post("/v1/secrets/write", Map.of("path", path, "values", values));
      case CAS -> Call.post("/v1/secrets/write", Map.of("path", path, "values", values, "cas", request.expected()));
      case PATCH -> Call.post("/v1/secrets/write", Map.of("path", path, "values", values, "patch", true));
      case LIST -> Call.post("/v1/secrets/names", Map.of("prefix", path));
      case DESTROY -> Call.post("/v1/secrets/destroy", Map.of("path", path, "versions", List.of(1)));
      case UNDELETE -> Call.post("/v1/secrets/undelete", Map.of("path", path, "versions", List.of(1)));
      case GRANT, REVOKE -> throw new IllegalArgumentException(request.action() + " does not apply to a secret");
    };
  }

  /** @param version 0 for the current one */
  static Call read(String path, long version) {
    return Call.post("/v1/store/secrets?action=get", Map.of("path", path, "version", version));
  }

  private static Call vaultCall(Request request, String path, Map<String, String> values) {
    String data = vaultUrl("data", path);
    return switch (request.action()) {
      case READ -> Call.get(data);
      case PUT -> Call.post(data, Map.of("data", values));
      case CAS -> Call.post(data, Map.of("data", values, "options", Map.of("cas", request.expected())));
      case PATCH -> Call.of("PATCH", data, Map.of("data", values));
      case LIST -> Call.get(vaultUrl("metadata", path) + "?list=true");
      case DESTROY -> Call.post(vaultUrl("destroy", path), Map.of("versions", List.of(1)));
      case UNDELETE -> Call.post(vaultUrl("undelete", path), Map.of("versions", List.of(1)));
      case GRANT, REVOKE -> throw new IllegalArgumentException(request.action() + " does not apply to a secret");
    };
  }

  private static String vaultUrl(String endpoint, String path) {
    String[] segments = path.split("/", 3);
    return "/v1/" + segments[1] + "/secret/" + endpoint + "/" + segments[2];
  }

  Result toResult(Request request, Response response) {
    if (!response.isOk()) {
      return Result.failure(response.outcome(), response.status(), response.error());
    }
    boolean vault = request.api() == Api.VAULT;
    JsonNode body = vault ? response.json().path("data") : response.json();
    long version = body.path("metadata").path("version").asLong(body.path("version").asLong(0));
    List<String> names = vault
        ? body.path("keys").valueStream().map(name -> request.key() + name.asString()).toList()
        : body.path("names").valueStream().map(name -> name.path("path").asString()).toList();
    return new Result(Outcome.OK, response.status(), "", version, data(body), names,
        response.header(Headers.POSITION).map(text -> Position.parse(text).sequence()).orElse(0L));
  }

  /** The fields of a read, without the canary unless it has been altered. */
  Map<String, String> data(JsonNode body) {
    Map<String, String> data = new TreeMap<>();
    body.path("data").forEachEntry((name, value) -> data.put(name, value.asString()));
    data.remove(CANARY, canary);
    return data;
  }
}
