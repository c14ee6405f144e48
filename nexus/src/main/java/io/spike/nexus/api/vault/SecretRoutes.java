package io.spike.nexus.api.vault;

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
import io.spike.nexus.kv.KvSecret;
import io.spike.nexus.kv.KvSecrets;
import io.spike.nexus.log.Clocks;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Versions of secrets: read, written, patched, hidden, brought back, destroyed. */
final class SecretRoutes {

  private static final String MERGE_PATCH = "application/merge-patch+json";
  private static final Pattern MEDIA_TYPE = Pattern.compile("[\\w.+-]+/[\\w.+-]+");

  private final KvSecrets secrets;

  private SecretRoutes(KvSecrets secrets) {
    this.secrets = secrets;
  }

  /** The routes, by path below the mount and by method. */
  static Map<String, Map<String, Route<?>>> of(KvSecrets secrets, Index index) {
    SecretRoutes routes = new SecretRoutes(secrets);
    Route<?> write = VaultRequest.secret(Operation.SECRET_PUT, routes::write);
    return Map.of(
        "data/{path...}", Map.of(
            "GET", VaultRequest.secret(Operation.SECRET_GET, index.reached(routes::read)),
            "POST", write,
            "PATCH", VaultRequest.secret(Operation.SECRET_PUT, routes::patch),
            "DELETE", VaultRequest.secret(Operation.SECRET_DELETE,
                (call, asked) -> Envelope.done(call, asked, secrets.delete(call, asked.place(), List.of())))),
        "subkeys/{path...}",
        Map.of("GET", VaultRequest.secret(Operation.SECRET_SUBKEYS, index.reached(routes::subkeys))),
        "delete/{path...}", Map.of("POST", numbered(Operation.SECRET_DELETE, secrets::delete)),
        "undelete/{path...}", Map.of("POST", numbered(Operation.SECRET_UNDELETE, secrets::undelete)),
        "destroy/{path...}", Map.of("POST", numbered(Operation.SECRET_DESTROY, secrets::destroy)));
  }

  /** What becomes of versions that are named. */
  private interface VersionsWork {
    LogPosition on(Call call, TenantPath place, List<Long> versions) throws Exception;
  }

  private static Route<VaultRequest> numbered(Operation operation, VersionsWork work) {
    return VaultRequest.secret(operation, (call, asked) -> {
      List<Long> versions = asked.versions();
      if (versions.isEmpty()) {
        throw Failure
            .badRequest(operation == Operation.SECRET_DESTROY
                ? "no version number provided"
                : "No version number provided");
      }
      return Envelope.done(call, asked, work.on(call, asked.place(), versions));
    });
  }

  private HttpResponse read(Call call, VaultRequest asked) throws Exception {
    Result<KvSecrets.Found> found = secrets.read(call, asked.place(), asked.query("version"));
    try (KvSecrets.Found there = found.value()) {
      return answer(call, asked, found.position(), there, "data",
          there.value() == null ? null : RawJson.of(there.value().json()));
    }
  }

  /** A version that readers do not get is 404, and says why. */
  private static HttpResponse answer(Call call, VaultRequest asked, LogPosition position, KvSecrets.Found found,
      String name,
      @Nullable RawJson data) {
    return Envelope.data(found.value() == null ? 404 : 200, call, asked, position, out -> {
      out.name(name).raw(data == null ? RawJson.NULL : data).name("metadata").beginObject();
      metadata(out, found.secret().own().labels(), found.version());
      out.endObject();
    });
  }

  private static void metadata(JsonOutput out, SortedMap<String, String> labels, KvSecret.Version version) {
    out.name("created_time").string(time(version.state().created())).name("custom_metadata");
    labels(out, labels);
    out.name("deletion_time").string(time(version.ends())).name("destroyed").bool(version.destroyed())
        .name("version").number(version.number());
  }

  /** Null where nobody has said any. */
  static void labels(JsonOutput out, SortedMap<String, String> labels) {
    if (labels.isEmpty()) {
      out.nullValue();
      return;
    }
    out.beginObject();
    labels.forEach((name, value) -> out.name(name).string(value));
    out.endObject();
  }

  /** Empty where it never was. */
  static String time(long nanos) {
    return nanos == 0 ? "" : GoTime.format(Clocks.instant(nanos));
  }

  private HttpResponse subkeys(Call call, VaultRequest asked) throws Exception {
    long depth = asked.query("depth");
    Result<KvSecrets.Found> found = secrets.read(call, asked.place(), asked.query("version"));
    try (KvSecrets.Found there = found.value()) {
      return answer(call, asked, found.position(), there, "subkeys",
          there.value() == null ? null : structure(RawJson.of(there.value().json()), depth == 0 ? -1 : depth));
    }
  }

  /** The names alone, down to {@code depth} levels. */
  private static RawJson structure(RawJson value, long depth) {
    if (!value.isObject() || depth == 0 || value.length() == 2) {
      return RawJson.NULL;
    }
    JsonOutput out = new JsonOutput().beginObject();
    value.members().forEach((name, below) -> out.name(name).raw(structure(below, depth - 1)));
    return RawJson.of(out.endObject().finish());
  }

  private HttpResponse write(Call call, VaultRequest asked) throws Exception {
    byte[] json = data(asked).bytes();
    try {
      return written(call, asked, secrets.write(call, asked.place(), json, cas(asked)));
    } finally {
      Crypto.wipe(json);
    }
  }

  private static RawJson data(VaultRequest asked) throws Failure {
    RawJson data = asked.field("data").orElseThrow(() -> Failure.badRequest("no data provided"));
    if (!data.isObject()) {
      throw VaultRequest.invalid("data", "it is no object");
    }
    if (data.length() > Limits.MAX_VALUE_BYTES) {
      throw VaultFailures.TOO_LARGE;
    }
    return data;
  }

  private static OptionalLong cas(VaultRequest asked) throws Failure {
    RawJson options = asked.field("options").orElse(RawJson.NULL);
    if (options.isNull()) {
      return OptionalLong.empty();
    }
    if (!options.isObject()) {
      throw VaultRequest.invalid("options", "expected an object such as {\"cas\": 1}");
    }
    List<String> unknown = options.members().keySet().stream().filter(name -> !name.equals("cas")).sorted().toList();
    if (!unknown.isEmpty()) {
      asked.warn("Endpoint ignored these unrecognized options: [" + String.join(" ", unknown) + "]");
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

  private static HttpResponse written(Call call, VaultRequest asked, Result<KvSecrets.Found> made) {
    KvSecrets.Found now = made.value();
    return Envelope.data(200, call, asked, made.position(),
        out -> metadata(out, now.secret().own().labels(), now.version()));
  }

  private HttpResponse patch(Call call, VaultRequest asked) throws Exception {
    requireMergePatch(asked);
    RawJson patch = data(asked);
    Result<KvSecrets.Found> made = secrets.patch(call, asked.place(), old -> {
      byte[] json = RawJson.of(old).patched(patch);
      if (json.length > Limits.MAX_VALUE_BYTES) {
        Crypto.wipe(json);
        throw VaultFailures.TOO_LARGE;
      }
      return json;
    }, cas(asked));
    KvSecrets.Found now = made.value();
    return now.version().gone()
        ? Envelope.data(404, call, asked, made.position(),
            out -> metadata(out, now.secret().own().labels(), now.version()))
        : written(call, asked, made);
  }

  /** Clients fall back to read and write where they are told that a patch is not taken. */
  static void requireMergePatch(VaultRequest asked) throws Failure {
    String type = asked.in().header("Content-Type").orElse("").split(";", 2)[0].strip().toLowerCase(Locale.ROOT);
    if (!MEDIA_TYPE.matcher(type).matches()) {
      throw Failure.badRequest("mime: no media type");
    }
    if (!type.equals(MERGE_PATCH)) {
      throw VaultFailures.noPatch(type);
    }
  }
}
