package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Limits;
import io.spike.api.RemoveVersionsAnswer;
import io.spike.api.RemoveVersionsRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretValues;
import io.spike.api.WriteJsonRequest;
import io.spike.api.WriteSecretAnswer;
import io.spike.api.WriteSecretRequest;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.SecretLocation;
import io.spike.api.secret.Validation;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.ValuesPatch;
import io.spike.nexus.secret.VersionChange;
import io.spike.nexus.secret.VersionChange.Action;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.crypto.Crypto;
import io.spike.store.tenant.TenantPath;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** HTTP routes that change secrets: patch, check-and-set, and responses that report what changed. */
public final class SecretEditRoutes {

  private final SecretService secrets;

  private SecretEditRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets) {
    SecretEditRoutes routes = new SecretEditRoutes(secrets);
    return List.of(
        route(SecretEndpoints.WRITE_SECRET, routes::write).authorizedOn(WriteSecretRequest::path)
            .validatedBy(SecretEditRoutes::validationError),
        route(SecretEndpoints.WRITE_JSON, routes::writeJson).authorizedOn(WriteJsonRequest::path)
            .validatedBy(request -> request.data() == null
                ? "data must be a JSON object"
                : SecretPaths.validationError(request.path())),
        routes.versionChangeRoute(SecretEndpoints.DELETE_VERSIONS, Action.DELETE),
        routes.versionChangeRoute(SecretEndpoints.UNDELETE_VERSIONS, Action.UNDELETE),
        routes.versionChangeRoute(SecretEndpoints.DESTROY_VERSIONS, Action.DESTROY));
  }

  private SpikeRoute<RemoveVersionsRequest> versionChangeRoute(
      Endpoint<RemoveVersionsRequest, RemoveVersionsAnswer> endpoint,
      Action action) {
    return route(endpoint, (call, request) -> {
      Result<SecretService.Changed<Long>> current = secrets.changeVersions(call, TenantPath.parse(request.path()),
          VersionSelection.CURRENT,
          new VersionChange(action, request.versions(), request.all(), request.cas()));
      return current.map(changed -> new RemoveVersionsAnswer(changed.state(), null, changed.warning()));
    }).authorizedOn(RemoveVersionsRequest::path)
        .validatedBy(request -> SecretRoutes.validationError(request.path(), request.versions()));
  }

  private static @Nullable String validationError(WriteSecretRequest request) {
    String path = SecretPaths.validationError(request.path());
    if (path != null) {
      return path;
    }
    if (!request.patch() && !request.removedKeys().isEmpty()) {
      return "removedKeys is only valid in a patch";
    }
    return Validation.keyNames(request.values());
  }

  private Result<WriteSecretAnswer> write(Call call, WriteSecretRequest request) throws Exception {
    TenantPath path = TenantPath.parse(request.path());
    Result<SecretService.VersionWithMetadata> written = request.patch()
        ? secrets.patch(call, path, VersionSelection.CURRENT, patchOf(request), requestDigest(request),
            request.cas())
        : replaceAllValues(call, path, ValuesJson.encode(request.values()), request.cas());
    SecretValues values = request.values();
    return response(call, path, written, request.patch() ? null : values == null ? Set.of() : values.names(),
        request.removedKeys(), !request.removedKeys().isEmpty() && !secrets.maySeeKeyNames(call, path));
  }

  private static ValuesPatch patchOf(WriteSecretRequest request) {
    Set<String> keys = new HashSet<>(request.removedKeys());
    SecretValues values = request.values();
    if (values != null) {
      keys.addAll(values.names());
    }
    return ValuesPatch.of(keys, request.removedKeys(), json -> applyPatch(json, request));
  }

  private static RequestDigest requestDigest(WriteSecretRequest patch) {
    RequestDigest digest = new RequestDigest().addText("keys").addAndWipe(ValuesJson.encode(patch.values()));
    patch.removedKeys().forEach(digest::addText);
    return digest;
  }

  private Result<WriteSecretAnswer> writeJson(Call call, WriteJsonRequest request) throws Exception {
    TenantPath path = TenantPath.parse(request.path());
    RawJson data = RawJson.of(Objects.requireNonNull(request.data()));
    Map<String, RawJson> members = data.members();
    if (!request.patch()) {
      return response(call, path, replaceAllValues(call, path, data.bytes(), request.cas()), members.keySet(),
          List.of(), false);
    }
    Result<SecretService.VersionWithMetadata> written = secrets.patch(call, path, VersionSelection.CURRENT,
        ValuesPatch.of(members.keySet(), json -> requireSizeLimit(RawJson.of(json).patched(data))),
        new RequestDigest().addText("merge").addAndWipe(data.bytes()),
        request.cas());
    return response(call, path, written, null,
        members.entrySet().stream().filter(member -> member.getValue().isNull()).map(Map.Entry::getKey).toList(),
        false);
  }

  /** @param keys those of the new version; null for a patch, which loses only the keys that it removes */
  private Result<WriteSecretAnswer> response(Call call, TenantPath path,
      Result<SecretService.VersionWithMetadata> written,
      @Nullable Set<String> keys, List<String> removedKeys, boolean removalUnchecked) throws Exception {
    SecretState.Version version = written.value().version();
    boolean mayLoseKeys = keys != null || !removedKeys.isEmpty();
    try (SecretValue replaced = mayLoseKeys ? secrets.valuesReplacedBy(call, path, version) : null) {
      Set<String> before = new HashSet<>(SecretNameRoutes.keyNames(replaced));
      List<String> droppedKeys = keys == null ? List.of() : without(before, keys);
      List<String> missingKeys = replaced == null ? List.of() : without(removedKeys, before);
      List<String> similarPaths = version.number() == 1 ? secrets.names().findSimilarPaths(call, path) : List.of();
      String warning = written.value().warning();
      return new Result<>(new WriteSecretAnswer(version.number(), droppedKeys, missingKeys, similarPaths,
          warning.isEmpty() ? pathWarning(path, written.value()) : warning, removalUnchecked, null),
          written.position());
    }
  }

  /** Only for a secret's first version, so that a deliberate choice is not questioned at every write. */
  private static String pathWarning(TenantPath path, SecretService.VersionWithMetadata written) {
    if (written.version().number() != 1) {
      return "";
    }
    if (written.metadata().attributes().equals(SecretAttributes.NONE)
        && SecretLocation.parse(path.fullPath()).isPresent()) {
      return "the secret has the type raw, so it is not copied to Kubernetes; to copy it, run 'spike secret metadata put' "
          + "with --type kubernetes";
    }
    return "";
  }

  /** Wipes {@code json}. */
  private Result<SecretService.VersionWithMetadata> replaceAllValues(Call call, TenantPath path, byte[] json,
      OptionalLong cas)
      throws Exception {
    try {
      return secrets.write(call, path, VersionSelection.CURRENT, requireSizeLimit(json), cas);
    } finally {
      Crypto.wipe(json);
    }
  }

  private static byte[] applyPatch(byte[] json, WriteSecretRequest request) throws BadMessageException, Failure {
    if (!ValuesJson.hasOnlyStrings(json)) {
      return patchKeepingTypes(json, request);
    }
    try (SecretValues old = ValuesJson.decode(json)) {
      Map<String, byte[]> merged = new HashMap<>();
      copy(old, merged);
      request.removedKeys().forEach(merged::remove);
      copy(request.values(), merged);
      // The merged values share their arrays with the two inputs, which wipe them.
      return requireSizeLimit(ValuesJson.encode(SecretValues.owning(merged)));
    }
  }

  /** Keeps the values that the patch does not name unchanged, even if they are not strings. */
  private static byte[] patchKeepingTypes(byte[] json, WriteSecretRequest request) throws Failure {
    SequencedMap<String, RawJson> merged = RawJson.of(json).members();
    request.removedKeys().forEach(merged::remove);
    byte[] changes = ValuesJson.encode(request.values());
    try {
      RawJson changed = RawJson.of(changes);
      if (changed.isObject()) {
        merged.putAll(changed.members());
      }
      return requireSizeLimit(RawJson.object(merged));
    } finally {
      Crypto.wipe(changes);
    }
  }

  private static void copy(@Nullable SecretValues values, Map<String, byte[]> into) {
    if (values == null) {
      return;
    }
    for (String name : values.names()) {
      byte[] value = values.utf8(name);
      if (value != null) {
        into.put(name, value);
      }
    }
  }

  static byte[] requireSizeLimit(byte[] json) throws Failure {
    if (json.length > Limits.MAX_VALUE_BYTES) {
      Crypto.wipe(json);
      throw Failure
          // Omit the actual length, which would leak information about existing values.
          .badRequest("values must be at most " + Limits.MAX_VALUE_BYTES + " bytes of JSON");
    }
    return json;
  }

  private static List<String> without(Collection<String> all, Collection<String> some) {
    return all.stream().filter(key -> !some.contains(key)).distinct().sorted().toList();
  }
}
