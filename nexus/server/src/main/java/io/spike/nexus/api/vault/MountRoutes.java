package io.spike.nexus.api.vault;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.mount.MountResolver;
import io.spike.nexus.mount.MountRules;
import io.spike.store.metadata.MountTable;
import io.spike.store.tenant.TenantPath;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Vault's {@code sys/mounts} routes, which describe {@code secret/}, {@code transit/} and the namespace's aliases, but change nothing.
 */
final class MountRoutes {

  static final String DEFAULT_MOUNT = MountRules.DEFAULT_MOUNT;

  static final long LEASE_TTL_SECONDS = 2_764_800;

  private static final Mount BUILT_IN_KV = new Mount(DEFAULT_MOUNT, "");
  private static final Mount BUILT_IN_TRANSIT = new Mount(TransitApi.MOUNT, "", MountType.TRANSIT);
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
    String namespace = request.namespace();
    Map<String, Mount> visible = new LinkedHashMap<>(Map.of(DEFAULT_MOUNT, BUILT_IN_KV));
    aliases.aliasTable(call.principal(), namespace, call.deadline()).aliases().values().stream()
        .filter(alias -> alias.type() == MountType.TRANSIT
            ? transit.mayList(call, namespace, alias.path())
            : alias.path().equals(DEFAULT_MOUNT)
                ? aliases.mayKnowState(call.principal(), namespace)
                : aliases.hasAccess(call.principal(), namespace, alias.folder()))
        .forEach(alias -> visible.put(alias.path(), alias));
    if (transit.isListed(call, namespace)) {
      visible.putIfAbsent(TransitApi.MOUNT, BUILT_IN_TRANSIT);
    }
    return out -> visible.forEach((path, mount) -> writeMountFields(out.name(path).beginObject(), mount).endObject());
  }

  private HttpResponse listForUi(Call call, VaultRequest request) throws Exception {
    VaultEnvelope.FieldWriter all = visibleMounts(call, request);
    return VaultEnvelope.data(call, request, null, out -> {
      all.accept(out.name("secret").beginObject());
      out.endObject().name("auth").beginObject().endObject();
    });
  }

  /** The mount that contains the request's path. */
  private Optional<Mount> findMount(Call call, VaultRequest request) throws Exception {
    return findMount(call, request.namespace(), request.path() + "/");
  }

  private Optional<Mount> findMount(Call call, String namespace, String path) throws Exception {
    // Clients remember the version of secret/, so it must not be guessed for a sealed tenant.
    MountTable table = path.startsWith(DEFAULT_MOUNT)
        ? aliases.requireAliasTable(call, namespace)
        : aliases.aliasTable(call.principal(), namespace, call.deadline());
    return table.find(path)
        .or(() -> Stream.of(BUILT_IN_KV, BUILT_IN_TRANSIT).filter(mount -> path.startsWith(mount.path())).findFirst());
  }

  /** For a path that starts with its namespace, the mount with that prefix: the CLI inserts {@code data/} after it. */
  private Optional<Mount> findMountWithNamespacePrefix(Call call, VaultRequest request) throws Exception {
    String[] parts = (request.path() + "/").split("/", 2);
    if (!VaultKvApi.namespace(request.http()).isEmpty() || !TenantPath.NAME.matcher(parts[0]).matches()
        || !(request.namespace().isEmpty() || request.namespace().equals(parts[0]))) {
      return Optional.empty();
    }
    return findMount(call, parts[0], parts[1])
        .map(mount -> new Mount(parts[0] + "/" + mount.path(), mount.folder(), mount.type()));
  }

  /** Clients assume KV version 1 if this returns 404. */
  private HttpResponse preflight(Call call, VaultRequest request) throws Exception {
    Optional<Mount> found = findMount(call, request);
    // A tenant can be named transit.
    boolean isFinal = found.isPresent() && !found.get().equals(BUILT_IN_TRANSIT)
        && !yieldsToTenant(request, found.get());
    return (isFinal ? found : findMountWithNamespacePrefix(call, request).or(() -> found))
        .map(mount -> VaultEnvelope.data(call, request, null,
            out -> writeMountFields(out.name("path").string(mount.path()), mount)))
        .orElseGet(() -> VaultFailures.error(403, "access_unauthorized",
            "preflight capability check returned 403, please ensure client's policies grant access to path \""
                + request.path() + "/\""));
  }

  /** Whether {@link AliasOverride} gives the path to a tenant instead of this mount. */
  private boolean yieldsToTenant(VaultRequest request, Mount mount) {
    return request.namespace().isEmpty() && mount.type() != MountType.KV2
        && AliasOverride.isBuiltInPathOfTenant(aliases, request.path());
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    Optional<Mount> mount = findMount(call, request);
    if (mount.isPresent() && isMount(request, mount.get())) {
      return VaultEnvelope.dataAndTopLevel(call, request, out -> writeMountFields(out, mount.get()));
    }
    return mount.isPresent() && isTune(request, mount.get())
        ? VaultEnvelope.dataAndTopLevel(call, request,
            out -> writeOptions(out, mount.get()).name("default_lease_ttl").number(LEASE_TTL_SECONDS)
                .name("max_lease_ttl")
                .number(LEASE_TTL_SECONDS).name("force_no_cache").bool(false).name("description").string(""))
        : badRequest("No secret engine mount at " + request.path().replaceFirst("/tune$", "") + "/");
  }

  private HttpResponse create(Call call, VaultRequest request) throws Exception {
    Mount mount = findMount(call, request).orElse(null);
    if (request.text("type").equals(Optional.of("transit"))) {
      // Setup scripts enable the engine, which is already there.
      return isMount(request, BUILT_IN_TRANSIT)
          || (mount != null && mount.type() == MountType.TRANSIT && isMount(request, mount))
              ? VaultEnvelope.noContent(null)
              : badRequest(
                  "to mount transit at another path than transit/, first run 'spike mount put PATH --type transit'");
    }
    if (mount == null) {
      return badRequest(
          "cannot mount another secrets engine: only KV and transit are supported, at secret/, transit/ and "
              + "aliases created with 'spike mount put'");
    }
    if (!isTune(request, mount)) {
      return badRequest("path is already in use at " + mount.path());
    }
    return mount.type() == MountType.KV2 && onlySelectsKvVersionTwo(request)
        ? VaultEnvelope.noContent(null)
        : badRequest(mount.path() + " cannot be tuned: " + switch (mount.type()) {
          case KV2 -> "write its settings to secret/config";
          case KV1 -> "change its version with 'spike mount'";
          case TRANSIT -> "omit its description and other settings";
        });
  }

  private HttpResponse disable(Call call, VaultRequest request) throws Exception {
    Mount mount = findMount(call, request).filter(found -> isMount(request, found)).orElse(null);
    if (mount == null) {
      return VaultEnvelope.noContent(null);
    }
    if (mount.equals(BUILT_IN_TRANSIT)) {
      return badRequest("transit/ cannot be disabled: delete its keys");
    }
    return badRequest(mount.path().equals(DEFAULT_MOUNT)
        ? "secret/ cannot be disabled"
        : mount.path() + " is a mount alias: delete it with 'spike mount delete'");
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

  private static boolean isMount(VaultRequest request, Mount mount) {
    return mount.path().equals(request.path()) || mount.path().equals(request.path() + "/");
  }

  private static boolean isTune(VaultRequest request, Mount mount) {
    return request.path().equals(mount.path() + "tune");
  }

  /** Clients compare the version as a string. */
  private static JsonOutput writeOptions(JsonOutput out, Mount mount) {
    out.name("options").beginObject();
    if (mount.type() != MountType.TRANSIT) {
      out.name("version").string(mount.type() == MountType.KV1 ? "1" : "2");
    }
    return out.endObject();
  }

  private static JsonOutput writeMountFields(JsonOutput out, Mount mount) {
    boolean isTransit = mount.type() == MountType.TRANSIT;
    boolean isAlias = !mount.equals(BUILT_IN_KV) && !mount.equals(BUILT_IN_TRANSIT);
    String type = isTransit ? "transit" : "kv";
    String uuid = isAlias
        ? UUID.nameUUIDFromBytes(mount.path().getBytes(StandardCharsets.UTF_8)).toString()
        : "5b1ce000-0000-4000-8000-00000000000" + (isTransit ? 2 : 1);
    // Terraform can create a transit mount, and would try to remove a TTL or description that it did not set.
    long ttl = isTransit ? 0 : LEASE_TTL_SECONDS;
    return writeOptions(out.name("type").string(type), mount)
        .name("accessor").string(type + "_" + (isAlias ? uuid.substring(0, 8) : "spike")).name("description")
        .string(isTransit ? "" : isAlias ? "SPIKE mount alias" : "SPIKE secrets").name("local")
        .bool(false)
        .name("seal_wrap").bool(false).name("external_entropy_access").bool(false).name("uuid")
        .string(uuid).name("plugin_version").string("")
        .name("running_plugin_version").string("v0.20.0+builtin").name("running_sha256").string("")
        .name("deprecation_status").string("supported").name("config").beginObject().name("default_lease_ttl")
        .number(ttl).name("max_lease_ttl").number(ttl).name("force_no_cache").bool(false).endObject();
  }
}
