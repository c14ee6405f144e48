package io.spike.nexus.api.vault;

import static io.spike.nexus.api.vault.TransitApi.route;

import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.transit.TransitKeys;
import io.spike.nexus.transit.TransitKeys.Description;
import io.spike.nexus.transit.TransitRules;
import io.spike.store.transit.TransitAction;
import io.spike.store.transit.TransitKey;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** The routes under {@code transit/keys}. */
final class TransitKeyRoutes {

  private static final String KEY_TYPE = "aes256-gcm96";

  private final TransitKeys keys;

  private TransitKeyRoutes(TransitKeys keys) {
    this.keys = keys;
  }

  static Map<String, Map<String, Route<?>>> of(TransitKeys keys) {
    TransitKeyRoutes routes = new TransitKeyRoutes(keys);
    Map<String, Route<?>> list = Map.of("LIST", route(TransitAction.LIST, routes::list));
    return Map.of("keys", list, "keys/", list,
        "keys/{path}", Map.of("GET", route(TransitAction.READ, routes::read),
            "POST", route(TransitAction.MANAGE, routes::create),
            "DELETE", route(TransitAction.MANAGE, routes::delete)),
        "keys/{path}/rotate", Map.of("POST", route(TransitAction.MANAGE, routes::rotate)),
        "keys/{path}/config", Map.of("POST", route(TransitAction.MANAGE, routes::configure)),
        "keys/{path}/trim", Map.of("POST", route(TransitAction.MANAGE, routes::trim)));
  }

  private HttpResponse list(Call call, VaultRequest request) throws Exception {
    Result<List<String>> names = keys.list(call, request.namespace(), request.transitMount());
    if (names.value().isEmpty()) {
      throw Failure.notFound("there are no transit keys");
    }
    return VaultEnvelope.transitData(200, call, request, names.position(), out -> {
      out.name("keys").beginArray();
      names.value().forEach(out::string);
      out.endArray();
    });
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Result<Optional<Description>> found = keys.read(call, request.namespace(), request.transitKey());
    return describe(call, request, new Result<>(
        found.value().orElseThrow(() -> Failure.notFound("there is no such transit key")), found.position()));
  }

  private HttpResponse create(Call call, VaultRequest request) throws Exception {
    requireSupportedKind(request);
    OptionalLong period = request.duration("auto_rotate_period");
    Result<Description> key = keys.create(call, request.namespace(), request.transitKey(), period.orElse(0),
        request.booleanField("derived").orElse(false));
    if (period.isPresent() && period.getAsLong() != key.value().settings().autoRotatePeriod()) {
      request.warn("the key already exists and is unchanged: set auto_rotate_period in its config");
    }
    return describe(call, request, key);
  }

  /** Rejects the parameters that ask for a kind of key that does not exist here. */
  static void requireSupportedKind(VaultRequest request) throws Failure {
    if (!request.text("type").orElse(KEY_TYPE).equals(KEY_TYPE) || request.number("key_size").orElse(0) != 0) {
      throw Failure.badRequest("unknown key type: only " + KEY_TYPE + " is supported");
    }
    if (request.booleanField("convergent_encryption").orElse(false)) {
      throw Failure
          .badRequest("convergent_encryption is not supported: omit it, and expect a different ciphertext each time");
    }
    requireNotExportable(request);
  }

  private static void requireNotExportable(VaultRequest request) throws Failure {
    for (String flag : List.of("exportable", "allow_plaintext_backup")) {
      if (request.booleanField(flag).orElse(false)) {
        throw Failure.badRequest(flag + " is not supported: backups and tenant exports include the keys");
      }
    }
  }

  private HttpResponse rotate(Call call, VaultRequest request) throws Exception {
    return describe(call, request, keys.rotate(call, request.namespace(), request.transitKey()));
  }

  private HttpResponse configure(Call call, VaultRequest request) throws Exception {
    requireNotExportable(request);
    return describe(call, request, keys.configure(call, request.namespace(), request.transitKey(),
        new TransitRules.SettingsChange(request.number("min_decryption_version"),
            request.number("min_encryption_version"), request.booleanField("deletion_allowed"),
            request.duration("auto_rotate_period"))));
  }

  private HttpResponse trim(Call call, VaultRequest request) throws Exception {
    return describe(call, request, keys.trim(call, request.namespace(), request.transitKey(),
        request.number("min_available_version")
            .orElseThrow(() -> Failure.badRequest("missing min_available_version"))));
  }

  private HttpResponse delete(Call call, VaultRequest request) throws Exception {
    return VaultEnvelope.emptySuccess(call, request, keys.delete(call, request.namespace(), request.transitKey()));
  }

  private static HttpResponse describe(Call call, VaultRequest request, Result<Description> result) {
    Description key = result.value();
    TransitKey.Settings settings = key.settings();
    return VaultEnvelope.transitData(200, call, request, result.position(), out -> {
      out.name("keys").beginObject();
      key.created().forEach((version, time) -> out.name(version.toString()).number(seconds(time)));
      out.endObject().name("name").string(request.path()).name("type")
          .string("aes" + key.keyBytes() * Byte.SIZE + "-gcm96")
          .name("imported_key").bool(key.hasImportedVersions())
          .name("latest_version").number(key.created().lastKey())
          .name("min_available_version").number(key.minAvailableVersion())
          .name("min_decryption_version").number(settings.minDecryptionVersion())
          .name("min_encryption_version").number(settings.minEncryptionVersion())
          .name("deletion_allowed").bool(settings.deletionAllowed())
          .name("auto_rotate_period").number(seconds(settings.autoRotatePeriod()))
          .name("supports_encryption").bool(true).name("supports_decryption").bool(true)
          .name("supports_derivation").bool(true).name("derived").bool(key.isDerived());
      if (key.isDerived()) {
        out.name("kdf").string("hkdf_sha256").name("convergent_encryption").bool(false);
      }
      List.of("supports_signing", "exportable", "allow_plaintext_backup").forEach(flag -> out.name(flag).bool(false));
    });
  }

  private static long seconds(long nanos) {
    return Duration.ofNanos(nanos).toSeconds();
  }
}
