package io.spike.nexus.api.vault;

import io.spike.api.ErrorCode;
import io.spike.api.Limits;
import io.spike.api.wire.GoTime;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.ValuesPatch;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Vault's KV version 2 routes that read, write, patch, delete, undelete and destroy secret versions. */
final class SecretRoutes {

  private static final String MERGE_PATCH = "application/merge-patch+json";
  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+");

  private final SecretService secrets;

  private SecretRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  static Map<String, Map<String, Route<?>>> of(SecretService secrets, VaultIndexCheck index) {
    SecretRoutes routes = new SecretRoutes(secrets);
    Route<?> write = VaultRequest.secretRoute(Operation.SECRET_PUT, routes::write);
    return Map.of(
        "data/{path...}", Map.of(
            "GET", VaultRequest.secretRoute(Operation.SECRET_GET, index.requireIndexReached(routes::read)),
            "POST", write,
            "PATCH", VaultRequest.secretRoute(Operation.SECRET_PUT, routes::patch),
            "DELETE", VaultRequest.secretRoute(Operation.SECRET_DELETE,
                (call, request) -> routes.changeVersions(call, request, Action.DELETE, List.of()))),
        "subkeys/{path...}",
        Map.of("GET", VaultRequest.secretRoute(Operation.SECRET_SUBKEYS, index.requireIndexReached(routes::subkeys))),
        "delete/{path...}", Map.of("POST", routes.versionsRoute(Operation.SECRET_DELETE, Action.DELETE)),
        "undelete/{path...}", Map.of("POST", routes.versionsRoute(Operation.SECRET_UNDELETE, Action.UNDELETE)),
        "destroy/{path...}", Map.of("POST", routes.versionsRoute(Operation.SECRET_DESTROY, Action.DESTROY)));
  }

  private HttpResponse changeVersions(Call call, VaultRequest request, Action action, List<Long> versions)
      throws Exception {
    return emptySuccess(call, request,
        secrets.changeVersions(call, request.secretPath(), VersionSelection.NEWEST, VersionChange.of(action, versions))
            .map(SecretService.Changed::warning));
  }

  /** A body for the warning would need status 200, which some clients treat as a failure. */
  static HttpResponse emptySuccess(Call call, VaultRequest request, Result<String> warning) {
    HttpResponse response = VaultEnvelope.emptySuccess(call, request, warning.position());
    return warning.value().isEmpty() ? response : response.withWarning(warning.value());
  }

  private Route<VaultRequest> versionsRoute(Operation operation, Action action) {
    return VaultRequest.secretRoute(operation, (call, request) -> {
      List<Long> versions = request.versions();
      if (versions.isEmpty()) {
        throw Failure
            .badRequest(operation == Operation.SECRET_DESTROY
                ? "no version number provided"
                : "No version number provided");
      }
      return changeVersions(call, request, action, versions);
    });
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Result<SecretService.VersionWithMetadata> found = secrets.read(call, request.secretPath(), VersionSelection.NEWEST,
        request.queryNumber("version"));
    try (SecretService.VersionWithMetadata secret = found.value()) {
      return response(call, request, found.position(), secret, "data",
          secret.value() == null ? null : RawJson.of(secret.value().json()));
    }
  }

  /** An unreadable version is a 404 whose body gives the reason. */
  private static HttpResponse response(Call call, VaultRequest request, LogPosition position,
      SecretService.VersionWithMetadata found,
      String name,
      @Nullable RawJson data) {
    return VaultEnvelope.data(found.value() == null ? 404 : 200, call, request, position, out -> {
      out.name(name).raw(data == null ? RawJson.NULL : data).name("metadata").beginObject();
      writeVersionMetadata(out, found.metadata().customMetadata(), found.version());
      out.endObject();
    });
  }

  private static void writeVersionMetadata(JsonOutput out, SortedMap<String, String> customMetadata,
      SecretState.Version version) {
    out.name("created_time").string(formatTime(version.stored().created())).name("custom_metadata");
    writeCustomMetadata(out, customMetadata);
    out.name("deletion_time").string(deletionTime(version)).name("destroyed").bool(version.isDestroyed())
        .name("version").number(version.number());
  }

  /** Writes null if there is no custom metadata. */
  static void writeCustomMetadata(JsonOutput out, SortedMap<String, String> customMetadata) {
    if (customMetadata.isEmpty()) {
      out.nullValue();
      return;
    }
    out.beginObject();
    customMetadata.forEach((name, value) -> out.name(name).string(value));
    out.endObject();
  }

  /** When the version was deleted, or else when it expires. */
  static String deletionTime(SecretState.Version version) {
    return formatTime(version.deletedTime() != 0 ? version.deletedTime() : version.expiry());
  }

  /** Empty if the time is not set. */
  static String formatTime(long nanos) {
    return nanos == 0 ? "" : GoTime.format(Clocks.instant(nanos));
  }

  private HttpResponse subkeys(Call call, VaultRequest request) throws Exception {
    long depth = request.queryNumber("depth");
    Result<SecretService.VersionWithMetadata> found = secrets.read(call, request.secretPath(), VersionSelection.NEWEST,
        request.queryNumber("version"));
    try (SecretService.VersionWithMetadata secret = found.value()) {
      return response(call, request, found.position(), secret, "subkeys",
          secret.value() == null
              ? null
              : keysWithoutValues(RawJson.of(secret.value().json()), depth == 0 ? -1 : depth));
    }
  }

  /** Only the key names, down to {@code depth} levels. */
  private static RawJson keysWithoutValues(RawJson value, long depth) {
    if (!value.isObject() || depth == 0 || value.length() == 2) {
      return RawJson.NULL;
    }
    JsonOutput out = new JsonOutput().beginObject();
    value.members().forEach((name, below) -> out.name(name).raw(keysWithoutValues(below, depth - 1)));
    return RawJson.of(out.endObject().finish());
  }

  private HttpResponse write(Call call, VaultRequest request) throws Exception {
    byte[] json = data(request).bytes();
    try {
      return writeResponse(call, request,
          secrets.write(call, request.secretPath(), VersionSelection.NEWEST, json, parseCas(request)));
    } finally {
      Crypto.wipe(json);
    }
  }

  private static RawJson data(VaultRequest request) throws Failure {
    RawJson data = request.field("data").orElseThrow(() -> Failure.badRequest("no data provided"));
    if (!data.isObject()) {
      throw VaultRequest.invalidField("data", "expected an object");
    }
    if (data.length() > Limits.MAX_VALUE_BYTES) {
      throw VaultFailures.TOO_LARGE;
    }
    return data;
  }

  private static OptionalLong parseCas(VaultRequest request) throws Failure {
    RawJson options = request.field("options").orElse(RawJson.NULL);
    if (options.isNull()) {
      return OptionalLong.empty();
    }
    if (!options.isObject()) {
      throw VaultRequest.invalidField("options", "expected an object such as {\"cas\": 1}");
    }
    List<String> unknown = options.members().keySet().stream().filter(name -> !name.equals("cas")).sorted().toList();
    if (!unknown.isEmpty()) {
      request.warn("Endpoint ignored these unrecognized options: [" + String.join(" ", unknown) + "]");
    }
    RawJson cas = options.members().get("cas");
    if (cas == null || cas.isNull()) {
      return OptionalLong.empty();
    }
    try {
      return OptionalLong.of(Long.parseLong(cas.text()));
    } catch (NumberFormatException _) {
      throw Failure.badRequest("error parsing check-and-set parameter");
    }
  }

  private static HttpResponse writeResponse(Call call, VaultRequest request,
      Result<SecretService.VersionWithMetadata> result) {
    SecretService.VersionWithMetadata written = result.value();
    if (!written.warning().isEmpty()) {
      request.warn(written.warning());
    }
    return VaultEnvelope.data(200, call, request, result.position(),
        out -> writeVersionMetadata(out, written.metadata().customMetadata(), written.version()));
  }

  private HttpResponse patch(Call call, VaultRequest request) throws Exception {
    Optional<HttpResponse> refusal = requireMergePatch(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    RawJson patch = data(request);
    Result<SecretService.VersionWithMetadata> result = secrets.patch(call, request.secretPath(),
        VersionSelection.NEWEST, ValuesPatch.of(patch.members().keySet(), old -> {
          byte[] json = RawJson.of(old).patched(patch);
          if (json.length > Limits.MAX_VALUE_BYTES) {
            Crypto.wipe(json);
            throw VaultFailures.TOO_LARGE;
          }
          return json;
        }), new RequestDigest().addText("merge").addAndWipe(patch.bytes()), parseCas(request));
    SecretService.VersionWithMetadata written = result.value();
    return !written.version().isReadable()
        ? VaultEnvelope.data(404, call, request, result.position(),
            out -> writeVersionMetadata(out, written.metadata().customMetadata(), written.version()))
        : writeResponse(call, request, result);
  }

  /** The 415 response if the body is not a merge patch. Clients then fall back to a read and a write. */
  static Optional<HttpResponse> requireMergePatch(VaultRequest request) throws Failure {
    String type = request.http().header("Content-Type").orElse("").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    if (!MEDIA_TYPE.matcher(type).matches()) {
      throw Failure.badRequest("mime: no media type");
    }
    return type.equals(MERGE_PATCH)
        ? Optional.empty()
        : Optional.of(VaultFailures.error(415, ErrorCode.API_BAD_REQUEST.wire(),
            "PATCH requires Content-Type of " + MERGE_PATCH + ", provided " + type));
  }
}
