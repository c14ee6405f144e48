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
import io.spike.nexus.secret.SecretNames;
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

/** Routes for secret metadata, the mount's configuration and listing. */
final class MetadataRoutes {

  private static final long NEVER = -1;
  private static final String MANDATED = "\"cas_required\" set to false, but is mandated by backend config. "
      + "This value will be ignored.";
  private static final String OMITTED = "Secrets whose path has an empty, '.' or '..' segment are not listed, because Vault's "
      + "clients cannot address them. See them with 'spike secret list'.";

  private final SecretService secrets;

  private MetadataRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  static Map<String, Map<String, Route<?>>> of(SecretService secrets, Index index) {
    MetadataRoutes routes = new MetadataRoutes(secrets);
    Route<?> list = new Route<>(Operation.SECRET_NAMES, VaultRequest::read, VaultRequest::fullPath,
        index.requireReached((call, request) -> routes.list(call, request, false)));
    Route<?> scan = new Route<>(Operation.SECRET_NAMES, VaultRequest::read, VaultRequest::fullPath,
        index.requireReached((call, request) -> routes.list(call, request, true)));
    return Map.of(
        "metadata/{path...}", Map.of(
            "GET", VaultRequest.secret(Operation.SECRET_METADATA, index.requireReached(routes::read)),
            "POST", VaultRequest.secret(Operation.SECRET_METADATA_UPDATE, routes::write),
            "PATCH", VaultRequest.secret(Operation.SECRET_METADATA_UPDATE, routes::patch),
            "DELETE", VaultRequest.secret(Operation.SECRET_DESTROY,
                (call, request) -> Envelope.done(call, request, secrets.remove(call, request.secretPath()))),
            "LIST", list,
            "SCAN", scan),
        "metadata", Map.of("LIST", list, "SCAN", scan),
        "metadata/", Map.of("LIST", list, "SCAN", scan),
        "config", Map.of(
            "GET", VaultRequest.openRoute(Operation.CAPABILITIES_READ, index.requireReached(routes::readConfig)),
            "POST", VaultRequest.tenant(Operation.TENANT_DEFAULTS_UPDATE, routes::writeConfig)));
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, request.secretPath(), VersionSelection.NEWEST, 0);
    SecretState secret = found.value().secret();
    long newest = secret.head(VersionSelection.NEWEST);
    MetadataFields own = secret.metadata();
    List<SecretState.Version> versions = secret.versions(VersionSelection.NEWEST);
    long first = versions.isEmpty() ? 0 : versions.getFirst().number();
    return Envelope.data(call, request, found.position(), out -> {
      out.name("cas_required").bool(own.casRequired()).name("created_time")
          .string(SecretRoutes.time(newest == 0 ? own.created() : secret.created()))
          .name("current_version").number(newest).name("custom_metadata");
      SecretRoutes.labels(out, own.customMetadata());
      out.name("delete_version_after").string(Durations.format(own.lifetime(Long.MAX_VALUE)))
          .name("max_versions").number(own.maxVersions())
          .name("oldest_version").number(first > 1 ? first : 0).name("updated_time")
          .string(SecretRoutes.time(versions.isEmpty() ? own.updated() : versions.getLast().stored().created()))
          .name("versions").beginObject();
      for (SecretState.Version version : versions) {
        out.name(Long.toString(version.number())).beginObject()
            .name("created_time").string(SecretRoutes.time(version.stored().created()))
            .name("deletion_time").string(SecretRoutes.deletionTime(version))
            .name("destroyed").bool(version.destroyed()).endObject();
      }
      out.endObject();
    });
  }

  private HttpResponse write(Call call, VaultRequest request) throws Exception {
    MetadataUpdate change = change(request, false);
    if (request.unreadFields().size() == request.fields().size()) {
      return Envelope.done(call, request, null);
    }
    return update(call, request, change);
  }

  private HttpResponse patch(Call call, VaultRequest request) throws Exception {
    Optional<HttpResponse> refusal = SecretRoutes.requireMergePatch(request);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    MetadataUpdate change = change(request, true);
    secrets.describe(call, request.secretPath(), VersionSelection.NEWEST, 0);
    return update(call, request, change);
  }

  /** Warns a caller who disables check-and-set if the mount still requires it. */
  private HttpResponse update(Call call, VaultRequest request, MetadataUpdate change) throws Exception {
    boolean mandated = !request.booleanField("cas_required").orElse(true)
        && secrets.defaults(call, request.namespace()).value().casRequired();
    if (mandated) {
      request.warn(MANDATED);
    }
    MetadataRules.credentialWarning(change.of(MetadataFields.NONE).customMetadata().keySet()).ifPresent(request::warn);
    return Envelope.done(call, request,
        secrets.updateMetadata(call, request.secretPath(), VersionSelection.NEWEST, change, arguments(request)));
  }

  private static RequestDigest arguments(VaultRequest request) {
    RequestDigest digest = new RequestDigest().addText(request.http().method());
    request.fields().forEach((name, value) -> digest.addText(name).add(value.bytes()));
    return digest;
  }

  /** Converts the request's fields to a metadata change. In a patch, null resets a field to its default. */
  private static MetadataUpdate change(VaultRequest request, boolean patch) throws Failure {
    rejectMetadataCas(request);
    OptionalLong maxVersions = versions(request, patch);
    Optional<Boolean> cas = patch && isNull(request, "cas_required")
        ? Optional.of(false)
        : request.booleanField("cas_required");
    OptionalLong lifetime = patch && isNull(request, "delete_version_after")
        ? OptionalLong.of(0)
        : request.duration("delete_version_after");
    if (lifetime.orElse(0) < 0) {
      throw VaultRequest.invalid("delete_version_after", "must not be negative");
    }
    RawJson labels = request.fieldOrNull("custom_metadata").orElse(null);
    if (labels != null && !labels.isNull() && !labels.isObject()) {
      throw VaultRequest.invalid("custom_metadata", "expected an object with string values");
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
        throw VaultRequest.invalid("custom_metadata", "values must be strings");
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

  private static OptionalLong versions(VaultRequest request, boolean patch) throws Failure {
    OptionalLong maxVersions = patch && isNull(request, "max_versions")
        ? OptionalLong.of(0)
        : request.number("max_versions");
    if (maxVersions.orElse(0) < 0 || maxVersions.orElse(0) > SecretCommand.MAX_VERSIONS_KEPT) {
      throw VaultRequest.invalid("max_versions", "must be 0 to " + SecretCommand.MAX_VERSIONS_KEPT);
    }
    return maxVersions;
  }

  private HttpResponse readConfig(Call call, VaultRequest request) throws Exception {
    Result<MetadataFields> found = secrets.defaults(call, request.namespace());
    MetadataFields all = found.value();
    return Envelope.data(call, request, found.position(),
        out -> out.name("cas_required").bool(all.casRequired()).name("delete_version_after")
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
    OptionalLong maxVersions = versions(request, false);
    Optional<Boolean> cas = request.booleanField("cas_required");
    OptionalLong lifetime = request.duration("delete_version_after");
    if (maxVersions.isEmpty() && cas.isEmpty() && lifetime.isEmpty()) {
      return Envelope.done(call, request, null);
    }
    long now = System.currentTimeMillis() * 1_000_000;
    return Envelope.done(call, request, secrets.updateDefaults(call, request.namespace(), old -> {
      MetadataFields next = maxVersions.isPresent() ? old.withMaxVersions((int) maxVersions.getAsLong()) : old;
      next = cas.isPresent() ? next.withCasRequired(cas.get()) : next;
      return lifetime.isPresent() ? next.withLifetime(now, Math.max(lifetime.getAsLong(), NEVER)) : next;
    }, arguments(request)));
  }

  private HttpResponse list(Call call, VaultRequest request, boolean deep) throws Exception {
    String below = request.path().isEmpty() || request.path().endsWith("/") ? request.path() : request.path() + "/";
    Result<SecretNames.Folder> found = secrets.names().folder(call, request.namespace(), below, deep,
        request.queryText("after"), Math.clamp(request.query("limit"), 0, Integer.MAX_VALUE));
    SecretNames.Folder listing = found.value();
    if (listing.omitted()) {
      request.warn(OMITTED);
    }
    if (listing.names().isEmpty()) {
      if (listing.omitted()) {
        return Envelope.warnings(404, call, found.position(), request.warnings());
      }
      throw Failure.notFound("no secrets found under this path");
    }
    return Envelope.data(call, request, found.position(), out -> keys(out, listing.names()));
  }

  static void keys(JsonOutput out, List<String> keys) {
    out.name("keys").beginArray();
    keys.forEach(out::string);
    out.endArray();
  }
}
