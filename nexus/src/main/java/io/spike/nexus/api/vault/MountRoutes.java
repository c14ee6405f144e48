package io.spike.nexus.api.vault;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.Map;
import java.util.Set;

/** Mount routes. There is one fixed mount: KV version 2 at {@code secret/}. */
final class MountRoutes {

  static final String MOUNT = "secret/";

  private static final long LEASE = 2_764_800;
  /** Values that mean "not set". */
  private static final Set<String> EMPTY = Set.of("", "false", "null", "[]", "{}");

  private MountRoutes() {}

  static Map<String, Map<String, Route<?>>> of() {
    Route<?> mounts = VaultRequest.anybody(Operation.OFFER_READ,
        (Call call, VaultRequest asked) -> Envelope.twice(call, asked, out -> mount(out.name(MOUNT))));
    Route<?> methods = VaultRequest.anybody(Operation.OFFER_READ,
        (Call call, VaultRequest asked) -> Envelope.twice(call, asked, out -> {
          for (String method : new String[]{"cert", "jwt", "token"}) {
            out.name(method + "/").beginObject().name("type").string(method).name("accessor")
                .string("auth_" + method + "_spike").name("description").string("").name("local").bool(false)
                .name("options").nullValue().name("config").beginObject().name("default_lease_ttl").number(0)
                .name("max_lease_ttl").number(0).endObject().endObject();
          }
        }));
    return Map.of(
        "sys/internal/ui/mounts/{path...}",
        Map.of("GET", VaultRequest.anybody(Operation.OFFER_READ, MountRoutes::preflight)),
        "sys/internal/ui/mounts", Map.of("GET", VaultRequest.anybody(Operation.OFFER_READ,
            (call, asked) -> Envelope.data(call, asked, null, out -> mount(out.name("secret").beginObject().name(MOUNT))
                .endObject().name("auth").beginObject().endObject()))),
        "sys/mounts", Map.of("GET", mounts),
        "sys/auth", Map.of("GET", methods),
        "sys/mounts/{path...}", Map.of(
            "GET", VaultRequest.anybody(Operation.OFFER_READ, MountRoutes::read),
            "POST", VaultRequest.anybody(Operation.OFFER_READ, MountRoutes::create),
            "DELETE", VaultRequest.anybody(Operation.OFFER_READ, (_, asked) -> isMount(asked.path())
                ? VaultFailures.told(400, "api_bad_request",
                    "secret/ is the only secrets engine and cannot be disabled")
                : Envelope.nothing(null))));
  }

  /** Clients assume KV version 1 if this returns 404. */
  private static HttpResponse preflight(Call call, VaultRequest asked) {
    return asked.path().equals("secret") || asked.path().startsWith(MOUNT)
        ? Envelope.data(call, asked, null, out -> members(out.name("path").string(MOUNT)))
        : VaultFailures.told(403, "access_unauthorized",
            "preflight capability check returned 403, please ensure client's policies grant access to path \""
                + asked.path() + "/\"");
  }

  private static HttpResponse read(Call call, VaultRequest asked) {
    if (isMount(asked.path())) {
      return Envelope.twice(call, asked, MountRoutes::members);
    }
    return asked.path().equals("secret/tune")
        ? Envelope.twice(call, asked,
            out -> out.name("default_lease_ttl").number(LEASE).name("max_lease_ttl").number(LEASE)
                .name("force_no_cache").bool(false).name("description").string("").name("options").beginObject()
                .name("version").string("2").endObject())
        : VaultFailures.told(400, "api_bad_request",
            "No secret engine mount at " + asked.path().replaceFirst("/tune$", "") + "/");
  }

  private static HttpResponse create(Call call, VaultRequest asked) {
    if (asked.path().equals("secret/tune")) {
      return isVersionTwo(asked)
          ? Envelope.nothing(null)
          : VaultFailures.told(400, "api_bad_request",
              "secret/ cannot be tuned: write its settings to secret/config");
    }
    return VaultFailures.told(400, "api_bad_request",
        isMount(asked.path())
            ? "path is already in use at " + MOUNT
            : "cannot mount another secrets engine: only KV version 2 at secret/ is supported");
  }

  /** Whether the request only selects version 2, as the commands that enable it do. They also send empty fields. */
  private static boolean isVersionTwo(VaultRequest asked) {
    RawJson options = asked.field("options").orElse(RawJson.NULL);
    return options.isObject() && options.members().size() == 1
        && options.members().getOrDefault("version", RawJson.NULL).text().equals("2")
        && asked.fields().entrySet().stream()
            .allMatch(field -> field.getKey().equals("options") || EMPTY.contains(field.getValue().text()));
  }

  private static boolean isMount(String path) {
    return path.equals("secret") || path.equals(MOUNT);
  }

  private static JsonOutput mount(JsonOutput out) {
    return members(out.beginObject()).endObject();
  }

  /** The version is a string and the type is {@code kv}; clients compare both. */
  private static JsonOutput members(JsonOutput out) {
    return out.name("type").string("kv").name("options").beginObject().name("version").string("2").endObject()
        .name("accessor").string("kv_spike").name("description").string("SPIKE secrets").name("local").bool(false)
        .name("seal_wrap").bool(false).name("external_entropy_access").bool(false).name("uuid")
        .string("5b1ce000-0000-4000-8000-000000000001").name("plugin_version").string("")
        .name("running_plugin_version").string("v0.20.0+builtin").name("running_sha256").string("")
        .name("deprecation_status").string("supported").name("config").beginObject().name("default_lease_ttl")
        .number(LEASE).name("max_lease_ttl").number(LEASE).name("force_no_cache").bool(false).endObject();
  }
}
