package io.spike.nexus.api.vault;

import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.mount.MountResolver;
import io.spike.store.tenant.TenantPath;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Vault's {@code sys/mounts} routes. Besides {@code transit/}, every mount is KV version 2: {@code secret/}, and the namespace's aliases, which
 * are further mount paths that each map to a folder in it.
 */
final class MountRoutes {

  static final String DEFAULT_MOUNT = "secret/";

  private static final long LEASE_TTL_SECONDS = 2_764_800;
  /** Values that mean "not set". */
  private static final Set<String> UNSET_VALUES = Set.of("", "false", "null", "[]", "{}");

  private final MountResolver aliases;
  private final TransitApi transit;

  private MountRoutes(MountResolver aliases, TransitApi transit) {
    this.transit = transit;
    this.aliases = aliases;
  }

  static Map<String, Map<String, Route<?>>> of(MountResolver aliases, TransitApi transit) {
    MountRoutes routes = new MountRoutes(aliases, transit);
    Route<?> mounts = VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ,
        (call, request) -> VaultEnvelope.dataAndTopLevel(call, request, routes.visibleMounts(call, request)));
    return Map.of(
        "sys/internal/ui/mounts/{path...}",
        Map.of("GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::preflight)),
        "sys/internal/ui/mounts",
        Map.of("GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::listForUi)),
        "sys/mounts", Map.of("GET", mounts),
        "sys/mounts/{path...}", Map.of(
            "GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::read),
            "POST", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::create),
            "DELETE", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::disable)));
  }

  private VaultEnvelope.FieldWriter visibleMounts(Call call, VaultRequest request) throws Exception {
    List<String> visible = aliases.visibleMounts(call.principal(), request.namespace(), call.deadline());
    boolean listsTransit = !visible.contains(TransitApi.MOUNT) && transit.isListed(call, request.namespace());
    return out -> {
      Stream.concat(Stream.of(DEFAULT_MOUNT), visible.stream())
          .forEach(mount -> writeMountFields(out.name(mount).beginObject(), mount).endObject());
      if (listsTransit) {
        writeTransitFields(out.name(TransitApi.MOUNT).beginObject()).endObject();
      }
    };
  }

  private HttpResponse listForUi(Call call, VaultRequest request) throws Exception {
    VaultEnvelope.FieldWriter all = visibleMounts(call, request);
    return VaultEnvelope.data(call, request, null, out -> {
      all.accept(out.name("secret").beginObject());
      out.endObject().name("auth").beginObject().endObject();
    });
  }

  /** The mount that contains the request's path. */
  private Optional<String> findMount(Call call, VaultRequest request) throws Exception {
    String path = request.path() + "/";
    return path.startsWith(DEFAULT_MOUNT)
        ? Optional.of(DEFAULT_MOUNT)
        : aliases.aliasTable(call.principal(), request.namespace(), call.deadline()).find(path).map(Map.Entry::getKey);
  }

  /** For a path that starts with its namespace, the mount with that prefix: the CLI inserts {@code data/} after it. */
  private Optional<String> findMountWithNamespacePrefix(Call call, VaultRequest request) throws Exception {
    String[] parts = (request.path() + "/").split("/", 2);
    if (!VaultKvApi.namespace(request.http()).isEmpty() || !TenantPath.NAME.matcher(parts[0]).matches()
        || !(request.namespace().isEmpty() || request.namespace().equals(parts[0]))) {
      return Optional.empty();
    }
    return (parts[1].startsWith(DEFAULT_MOUNT)
        ? Optional.of(DEFAULT_MOUNT)
        : aliases.aliasTable(call.principal(), parts[0], call.deadline()).find(parts[1]).map(Map.Entry::getKey))
        .map(mount -> parts[0] + "/" + mount);
  }

  /** Clients assume KV version 1 if this returns 404. */
  private HttpResponse preflight(Call call, VaultRequest request) throws Exception {
    Optional<String> found = findMount(call, request);
    return (found.isPresent() ? found : findMountWithNamespacePrefix(call, request))
        .map(mount -> VaultEnvelope.data(call, request, null,
            out -> writeMountFields(out.name("path").string(mount), mount)))
        .orElseGet(() -> VaultFailures.error(403, "access_unauthorized",
            "preflight capability check returned 403, please ensure client's policies grant access to path \""
                + request.path() + "/\""));
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Optional<String> mount = findMount(call, request);
    if (mount.isEmpty() && isMount(request, TransitApi.MOUNT)) {
      return VaultEnvelope.dataAndTopLevel(call, request, MountRoutes::writeTransitFields);
    }
    if (mount.isPresent() && isMount(request, mount.get())) {
      return VaultEnvelope.dataAndTopLevel(call, request, out -> writeMountFields(out, mount.get()));
    }
    return mount.isPresent() && isTune(request, mount.get())
        ? VaultEnvelope.dataAndTopLevel(call, request,
            out -> out.name("default_lease_ttl").number(LEASE_TTL_SECONDS).name("max_lease_ttl")
                .number(LEASE_TTL_SECONDS)
                .name("force_no_cache").bool(false).name("description").string("").name("options").beginObject()
                .name("version").string("2").endObject())
        : badRequest("No secret engine mount at " + request.path().replaceFirst("/tune$", "") + "/");
  }

  private HttpResponse create(Call call, VaultRequest request) throws Exception {
    if (request.text("type").equals(Optional.of("transit"))) {
      // Setup scripts enable the engine, which is always there.
      return isMount(request, TransitApi.MOUNT)
          ? VaultEnvelope.noContent(null)
          : badRequest("transit cannot be mounted at another path: use transit/, with a namespace for each team");
    }
    Optional<String> mount = findMount(call, request);
    if (mount.isEmpty()) {
      return badRequest(
          "cannot mount another secrets engine: besides transit/, only KV version 2 is supported, at secret/ and at "
              + "aliases created with 'spike mount put'");
    }
    if (!isTune(request, mount.get())) {
      return badRequest("path is already in use at " + mount.get());
    }
    return onlySelectsKvVersionTwo(request)
        ? VaultEnvelope.noContent(null)
        : badRequest(mount.get() + " cannot be tuned: write its settings to secret/config");
  }

  private HttpResponse disable(Call call, VaultRequest request) throws Exception {
    return findMount(call, request).filter(mount -> isMount(request, mount))
        .map(mount -> badRequest(mount.equals(DEFAULT_MOUNT)
            ? "secret/ cannot be disabled"
            : mount + " is a mount alias: delete it with 'spike mount delete'"))
        .orElseGet(() -> isMount(request, TransitApi.MOUNT)
            ? badRequest("transit/ cannot be disabled: delete its keys")
            : VaultEnvelope.noContent(null));
  }

  private static HttpResponse badRequest(String message) {
    return VaultFailures.error(400, "api_bad_request", message);
  }

  /** Whether the request only selects version 2, as the commands that enable it do. They also send empty fields. */
  private static boolean onlySelectsKvVersionTwo(VaultRequest request) {
    RawJson options = request.field("options").orElse(RawJson.NULL);
    return options.isObject() && options.members().size() == 1
        && options.members().getOrDefault("version", RawJson.NULL).text().equals("2")
        && request.fields().entrySet().stream()
            .allMatch(field -> field.getKey().equals("options") || UNSET_VALUES.contains(field.getValue().text()));
  }

  private static boolean isMount(VaultRequest request, String mount) {
    return mount.equals(request.path()) || mount.equals(request.path() + "/");
  }

  private static boolean isTune(VaultRequest request, String mount) {
    return request.path().equals(mount + "tune");
  }

  private static JsonOutput writeTransitFields(JsonOutput out) {
    return out.name("type").string("transit").name("options").beginObject().endObject().name("accessor")
        .string("transit_spike").name("description").string("SPIKE transit keys").name("local").bool(false)
        .name("seal_wrap").bool(false).name("uuid").string("5b1ce000-0000-4000-8000-000000000002").name("config")
        .beginObject().name("default_lease_ttl").number(0).name("max_lease_ttl").number(0).endObject();
  }

  /** The version is a string and the type is {@code kv}; clients compare both. */
  private static JsonOutput writeMountFields(JsonOutput out, String mount) {
    boolean isAlias = !mount.equals(DEFAULT_MOUNT);
    String uuid = isAlias
        ? UUID.nameUUIDFromBytes(mount.getBytes(StandardCharsets.UTF_8)).toString()
        : "5b1ce000-0000-4000-8000-000000000001";
    return out.name("type").string("kv").name("options").beginObject().name("version").string("2").endObject()
        .name("accessor").string(isAlias ? "kv_" + uuid.substring(0, 8) : "kv_spike").name("description")
        .string(isAlias ? "SPIKE mount alias" : "SPIKE secrets").name("local").bool(false)
        .name("seal_wrap").bool(false).name("external_entropy_access").bool(false).name("uuid")
        .string(uuid).name("plugin_version").string("")
        .name("running_plugin_version").string("v0.20.0+builtin").name("running_sha256").string("")
        .name("deprecation_status").string("supported").name("config").beginObject().name("default_lease_ttl")
        .number(LEASE_TTL_SECONDS).name("max_lease_ttl").number(LEASE_TTL_SECONDS).name("force_no_cache").bool(false)
        .endObject();
  }
}
