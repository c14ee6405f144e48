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
    Route<?> list = new Route<>(Operation.SECRET_NAMES, VaultRequest::read, VaultRequest::full,
        index.reached((call, asked) -> routes.list(call, asked, false)));
    Route<?> scan = new Route<>(Operation.SECRET_NAMES, VaultRequest::read, VaultRequest::full,
        index.reached((call, asked) -> routes.list(call, asked, true)));
    return Map.of(
        "metadata/{path...}", Map.of(
            "GET", VaultRequest.secret(Operation.SECRET_METADATA, index.reached(routes::read)),
            "POST", VaultRequest.secret(Operation.SECRET_TERMS, routes::write),
            "PATCH", VaultRequest.secret(Operation.SECRET_TERMS, routes::patch),
            "DELETE", VaultRequest.secret(Operation.SECRET_DESTROY,
                (call, asked) -> Envelope.done(call, asked, secrets.remove(call, asked.place()))),
            "LIST", list,
            "SCAN", scan),
        "metadata", Map.of("LIST", list, "SCAN", scan),
        "metadata/", Map.of("LIST", list, "SCAN", scan),
        "config", Map.of(
            "GET", VaultRequest.anybody(Operation.OFFER_READ, index.reached(routes::readConfig)),
            "POST", VaultRequest.tenant(Operation.TENANT_TERMS, routes::writeConfig)));
  }

  private HttpResponse read(Call call, VaultRequest asked) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, asked.place(), VersionSelection.NEWEST, 0);
    SecretState secret = found.value().secret();
    long newest = secret.head(VersionSelection.NEWEST);
    MetadataFields own = secret.metadata();
    List<SecretState.Version> versions = secret.versions(VersionSelection.NEWEST);
    long first = versions.isEmpty() ? 0 : versions.getFirst().number();
    return Envelope.data(call, asked, found.position(), out -> {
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

  private HttpResponse write(Call call, VaultRequest asked) throws Exception {
    MetadataUpdate change = change(asked, false);
    if (asked.unreadFields().size() == asked.fields().size()) {
      return Envelope.done(call, asked, null);
    }
    return changed(call, asked, change);
  }

  private HttpResponse patch(Call call, VaultRequest asked) throws Exception {
    Optional<HttpResponse> refusal = SecretRoutes.unlessMergePatch(asked);
    if (refusal.isPresent()) {
      return refusal.get();
    }
    MetadataUpdate change = change(asked, true);
    secrets.describe(call, asked.place(), VersionSelection.NEWEST, 0);
    return changed(call, asked, change);
  }

  /** Warns a caller who disables check-and-set if the mount still requires it. */
  private HttpResponse changed(Call call, VaultRequest asked, MetadataUpdate change) throws Exception {
    boolean mandated = !asked.truth("cas_required").orElse(true)
        && secrets.defaults(call, asked.namespace()).value().casRequired();
    if (mandated) {
      asked.warn(MANDATED);
    }
    MetadataRules.credentialWarning(change.of(MetadataFields.NONE).customMetadata().keySet()).ifPresent(asked::warn);
    return Envelope.done(call, asked, secrets.updateMetadata(call, asked.place(), VersionSelection.NEWEST, change, arguments(asked)));
  }

  private static RequestDigest arguments(VaultRequest request) {
    RequestDigest digest = new RequestDigest().addText(request.in().method());
    request.fields().forEach((name, value) -> digest.addText(name).add(value.bytes()));
    return digest;
  }

  /** Converts the request's fields to a metadata change. In a patch, null resets a field to its default. */
  private static MetadataUpdate change(VaultRequest asked, boolean patch) throws Failure {
    requireNoVersions(asked);
    OptionalLong most = versions(asked, patch);
    Optional<Boolean> cas = patch && isNull(asked, "cas_required") ? Optional.of(false) : asked.truth("cas_required");
    OptionalLong length = patch && isNull(asked, "delete_version_after")
        ? OptionalLong.of(0)
        : asked.duration("delete_version_after");
    if (length.orElse(0) < 0) {
      throw VaultRequest.invalid("delete_version_after", "must not be negative");
    }
    RawJson labels = asked.fieldOrNull("custom_metadata").orElse(null);
    if (labels != null && !labels.isNull() && !labels.isObject()) {
      throw VaultRequest.invalid("custom_metadata", "expected an object with string values");
    }
    long now = System.currentTimeMillis() * 1_000_000;
    return old -> {
      MetadataFields next = most.isPresent() ? old.withMaxVersions((int) most.getAsLong()) : old;
      next = cas.isPresent() ? next.withCasRequired(cas.get()) : next;
      next = length.isPresent() ? next.withLifetime(now, length.getAsLong()) : next;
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
  private static void requireNoVersions(VaultRequest asked) throws Failure {
    if (asked.field("metadata_cas").isPresent() || asked.truth("metadata_cas_required").orElse(false)) {
      throw Failure.badRequest("metadata versioning is not supported: omit metadata_cas and metadata_cas_required");
    }
  }

  private static boolean isNull(VaultRequest asked, String name) {
    return asked.fieldOrNull(name).filter(RawJson::isNull).isPresent();
  }

  private static OptionalLong versions(VaultRequest asked, boolean patch) throws Failure {
    OptionalLong most = patch && isNull(asked, "max_versions")
        ? OptionalLong.of(0)
        : asked.number("max_versions");
    if (most.orElse(0) < 0 || most.orElse(0) > SecretCommand.MAX_VERSIONS_KEPT) {
      throw VaultRequest.invalid("max_versions", "must be 0 to " + SecretCommand.MAX_VERSIONS_KEPT);
    }
    return most;
  }

  private HttpResponse readConfig(Call call, VaultRequest asked) throws Exception {
    Result<MetadataFields> found = secrets.defaults(call, asked.namespace());
    MetadataFields all = found.value();
    return Envelope.data(call, asked, found.position(),
        out -> out.name("cas_required").bool(all.casRequired()).name("delete_version_after")
            .string(all.lifetime(Long.MAX_VALUE) < 0 ? "-1s" : Durations.format(all.lifetime(Long.MAX_VALUE)))
            .name("max_versions").number(all.maxVersions()));
  }

  private HttpResponse writeConfig(Call call, VaultRequest asked) throws Exception {
    // The path is the folder of a mount alias.
    if (!asked.path().isEmpty()) {
      throw Failure
          .badRequest("this mount is an alias for a folder and has no settings of its own: write secret/config "
              + "to change them for the whole namespace, or set them in each secret's metadata");
    }
    requireNoVersions(asked);
    OptionalLong most = versions(asked, false);
    Optional<Boolean> cas = asked.truth("cas_required");
    OptionalLong length = asked.duration("delete_version_after");
    if (most.isEmpty() && cas.isEmpty() && length.isEmpty()) {
      return Envelope.done(call, asked, null);
    }
    long now = System.currentTimeMillis() * 1_000_000;
    return Envelope.done(call, asked, secrets.updateDefaults(call, asked.namespace(), old -> {
      MetadataFields next = most.isPresent() ? old.withMaxVersions((int) most.getAsLong()) : old;
      next = cas.isPresent() ? next.withCasRequired(cas.get()) : next;
      return length.isPresent() ? next.withLifetime(now, Math.max(length.getAsLong(), NEVER)) : next;
    }, arguments(asked)));
  }

  private HttpResponse list(Call call, VaultRequest asked, boolean deep) throws Exception {
    String below = asked.path().isEmpty() || asked.path().endsWith("/") ? asked.path() : asked.path() + "/";
    Result<SecretNames.Folder> found = secrets.names().folder(call, asked.namespace(), below, deep,
        asked.queryText("after"), Math.clamp(asked.query("limit"), 0, Integer.MAX_VALUE));
    SecretNames.Folder listing = found.value();
    if (listing.omitted()) {
      asked.warn(OMITTED);
    }
    if (listing.names().isEmpty()) {
      if (listing.omitted()) {
        return Envelope.warnings(404, call, found.position(), asked.warnings());
      }
      throw Failure.notFound("no secrets found under this path");
    }
    return Envelope.data(call, asked, found.position(), out -> keys(out, listing.names()));
  }

  static void keys(JsonOutput out, List<String> keys) {
    out.name("keys").beginArray();
    keys.forEach(out::string);
    out.endArray();
  }
}
