package io.spike.nexus.api.vault;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.secret.MetadataRules;
import io.spike.nexus.secret.MetadataUpdate;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.SecretCommand;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/** Vault's KV version 2 routes for secret metadata, the mount's configuration and listing. */
final class MetadataRoutes {

  private static final long EXPIRY_DISABLED = -1;
  private static final String CAS_MANDATED_WARNING = "\"cas_required\" set to false, but is mandated by backend config. "
      + "This value will be ignored.";

  private final SecretService secrets;

  private MetadataRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  static Map<String, Map<String, Route<?>>> of(SecretService secrets, VaultIndexCheck index) {
    MetadataRoutes routes = new MetadataRoutes(secrets);
    Route<?> list = ListRoute.of(secrets.names()::folder, false, index);
    Route<?> scan = ListRoute.of(secrets.names()::folder, true, index);
    return Map.of(
        "metadata/{path...}", Map.of(
            "GET", VaultRequest.secretRoute(Operation.SECRET_METADATA, index.requireIndexReached(routes::read)),
            "POST", VaultRequest.secretRoute(Operation.SECRET_METADATA_UPDATE, routes::write),
            "PATCH", VaultRequest.secretRoute(Operation.SECRET_METADATA_UPDATE, routes::patch),
            "DELETE", VaultRequest.secretRoute(Operation.SECRET_DESTROY,
                (call, request) -> SecretRoutes.emptySuccess(call, request,
                    secrets.remove(call, request.secretPath()))),
            "LIST", list,
            "SCAN", scan),
        "metadata", Map.of("LIST", list, "SCAN", scan),
        "metadata/", Map.of("LIST", list, "SCAN", scan),
        "config", Map.of(
            "GET",
            VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, index.requireIndexReached(routes::readConfig)),
            "POST", VaultRequest.tenantRoute(Operation.TENANT_DEFAULTS_UPDATE, routes::writeConfig)));
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, request.secretPath(), VersionSelection.NEWEST, 0);
    SecretState secret = found.value().secret();
    long newestVersion = secret.selectedVersionNumber(VersionSelection.NEWEST);
    MetadataFields secretMetadata = secret.metadata();
    List<SecretState.Version> versions = secret.versions(VersionSelection.NEWEST);
    long first = versions.isEmpty() ? 0 : versions.getFirst().number();
    return VaultEnvelope.data(call, request, found.position(), out -> {
      out.name("cas_required").bool(secretMetadata.isCasRequired()).name("created_time")
          .string(SecretRoutes.formatTime(newestVersion == 0 ? secretMetadata.created() : secret.createdTime()))
          .name("current_version").number(newestVersion).name("custom_metadata");
      SecretRoutes.writeCustomMetadata(out, secretMetadata.customMetadata());
      out.name("delete_version_after").string(Durations.format(secretMetadata.lifetime(Long.MAX_VALUE)))
          .name("max_versions").number(secretMetadata.maxVersions())
          .name("oldest_version").number(first > 1 ? first : 0).name("updated_time")
          .string(SecretRoutes
              .formatTime(versions.isEmpty() ? secretMetadata.updated() : versions.getLast().stored().created()))
          .name("versions").beginObject();
      for (SecretState.Version version : versions) {
        out.name(Long.toString(version.number())).beginObject()
            .name("created_time").string(SecretRoutes.formatTime(version.stored().created()))
            .name("deletion_time").string(SecretRoutes.deletionTime(version))
            .name("destroyed").bool(version.isDestroyed()).endObject();
      }
      out.endObject();
    });
  }

  private HttpResponse write(Call call, VaultRequest request) throws Exception {
    MetadataUpdate change = parseUpdate(request, false);
    if (request.unreadFields().size() == request.fields().size()) {
      return VaultEnvelope.emptySuccess(call, request, null);
    }
    return update(call, request, change);
  }

  private HttpResponse patch(Call call, VaultRequest request) throws Exception {
    Optional<HttpResponse> refusal = SecretRoutes.requireMergePatch(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    MetadataUpdate change = parseUpdate(request, true);
    secrets.describe(call, request.secretPath(), VersionSelection.NEWEST, 0);
    return update(call, request, change);
  }

  /** Warns a caller who disables check-and-set if the mount still requires it. */
  private HttpResponse update(Call call, VaultRequest request, MetadataUpdate change) throws Exception {
    boolean isCasMandated = !request.booleanField("cas_required").orElse(true)
        && secrets.defaults(call, request.namespace()).value().isCasRequired();
    if (isCasMandated) {
      request.warn(CAS_MANDATED_WARNING);
    }
    MetadataRules.credentialWarning(change.apply(MetadataFields.NONE).customMetadata().keySet())
        .ifPresent(request::warn);
    return VaultEnvelope.emptySuccess(call, request,
        secrets.updateMetadata(call, request.secretPath(), VersionSelection.NEWEST, change, requestDigest(request)));
  }

  private static RequestDigest requestDigest(VaultRequest request) {
    RequestDigest digest = new RequestDigest().addText(request.http().method());
    request.fields().forEach((name, value) -> digest.addText(name).add(value.bytes()));
    return digest;
  }

  /** Converts the request's fields to a metadata change. In a patch, null resets a field to its default. */
  private static MetadataUpdate parseUpdate(VaultRequest request, boolean patch) throws Failure {
    rejectMetadataCas(request);
    OptionalLong maxVersions = parseMaxVersions(request, patch);
    Optional<Boolean> cas = patch && isNull(request, "cas_required")
        ? Optional.of(false)
        : request.booleanField("cas_required");
    OptionalLong lifetime = patch && isNull(request, "delete_version_after")
        ? OptionalLong.of(0)
        : request.duration("delete_version_after");
    if (lifetime.orElse(0) < 0) {
      throw VaultRequest.invalidField("delete_version_after", "must not be negative");
    }
    RawJson labels = request.fieldOrNull("custom_metadata").orElse(null);
    if (labels != null && !labels.isNull() && !labels.isObject()) {
      throw VaultRequest.invalidField("custom_metadata", "expected an object with string values");
    }
    long now = System.currentTimeMillis() * 1_000_000;
    return old -> {
      MetadataFields next = maxVersions.isPresent() ? old.withMaxVersions((int) maxVersions.getAsLong()) : old;
      next = cas.isPresent() ? next.withCasRequired(cas.get()) : next;
      next = lifetime.isPresent() ? next.withLifetime(now, lifetime.getAsLong()) : next;
      return labels == null ? next : next.withCustomMetadata(customMetadata(old.customMetadata(), labels, patch));
    };
  }

  /** Replaces the custom metadata, or patches it, where null removes a key. Like Vault, it converts other scalars to strings. */
  private static Map<String, String> customMetadata(Map<String, String> old, RawJson sent, boolean patch)
      throws Failure {
    Map<String, String> next = new HashMap<>(patch && !sent.isNull() ? old : Map.of());
    Map<String, RawJson> members = sent.isObject() ? sent.members() : Map.of();
    for (Map.Entry<String, RawJson> member : members.entrySet()) {
      RawJson value = member.getValue();
      if (value.isObject() || value.isArray()) {
        throw VaultRequest.invalidField("custom_metadata", "values must be strings");
      }
      if (value.isNull()) {
        next.compute(member.getKey(), (_, _) -> patch ? null : "");
      } else {
        next.put(member.getKey(),
            value.isString() ? value.text() : value.text().replace("true", "1").replace("false", "0"));
      }
    }
    return next;
  }

  /** Rejects check-and-set on the metadata version, so that the caller does not assume it was checked. */
  private static void rejectMetadataCas(VaultRequest request) throws Failure {
    if (request.field("metadata_cas").isPresent() || request.booleanField("metadata_cas_required").orElse(false)) {
      throw Failure.badRequest("metadata versioning is not supported: omit metadata_cas and metadata_cas_required");
    }
  }

  private static boolean isNull(VaultRequest request, String name) {
    return request.fieldOrNull(name).filter(RawJson::isNull).isPresent();
  }

  private static OptionalLong parseMaxVersions(VaultRequest request, boolean patch) throws Failure {
    OptionalLong maxVersions = patch && isNull(request, "max_versions")
        ? OptionalLong.of(0)
        : request.number("max_versions");
    if (maxVersions.orElse(0) < 0 || maxVersions.orElse(0) > SecretCommand.MAX_VERSIONS_KEPT) {
      throw VaultRequest.invalidField("max_versions", "must be 0 to " + SecretCommand.MAX_VERSIONS_KEPT);
    }
    return maxVersions;
  }

  private HttpResponse readConfig(Call call, VaultRequest request) throws Exception {
    Result<MetadataFields> found = secrets.defaults(call, request.namespace());
    MetadataFields all = found.value();
    return VaultEnvelope.data(call, request, found.position(),
        out -> out.name("cas_required").bool(all.isCasRequired()).name("delete_version_after")
            .string(all.lifetime(Long.MAX_VALUE) < 0 ? "-1s" : Durations.format(all.lifetime(Long.MAX_VALUE)))
            .name("max_versions").number(all.maxVersions()));
  }

  private HttpResponse writeConfig(Call call, VaultRequest request) throws Exception {
    // The path is the folder of a mount alias.
    if (!request.path().isEmpty()) {
      throw Failure
          .badRequest("this mount is an alias for a folder and has no settings of its own: write secret/config "
              + "to change them for the whole namespace, or set them in each secret's metadata");
    }
    rejectMetadataCas(request);
    OptionalLong maxVersions = parseMaxVersions(request, false);
    Optional<Boolean> cas = request.booleanField("cas_required");
    OptionalLong lifetime = request.duration("delete_version_after");
    if (maxVersions.isEmpty() && cas.isEmpty() && lifetime.isEmpty()) {
      return VaultEnvelope.emptySuccess(call, request, null);
    }
    long now = System.currentTimeMillis() * 1_000_000;
    return VaultEnvelope.emptySuccess(call, request, secrets.updateDefaults(call, request.namespace(), old -> {
      MetadataFields next = maxVersions.isPresent() ? old.withMaxVersions((int) maxVersions.getAsLong()) : old;
      next = cas.isPresent() ? next.withCasRequired(cas.get()) : next;
      return lifetime.isPresent() ? next.withLifetime(now, Math.max(lifetime.getAsLong(), EXPIRY_DISABLED)) : next;
    }, requestDigest(request)));
  }

  static void writeKeys(JsonOutput out, List<String> keys) {
    out.name("keys").beginArray();
    keys.forEach(out::string);
    out.endArray();
  }
}
