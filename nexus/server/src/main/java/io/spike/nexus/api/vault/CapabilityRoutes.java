package io.spike.nexus.api.vault;

import io.spike.api.MountType;
import io.spike.api.wire.RawJson;
import io.spike.identity.Role;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.mount.MountResolver;
import io.spike.store.log.LogState;
import io.spike.store.metadata.MountTable;
import io.spike.store.policy.ReservedPaths;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Vault's {@code sys/capabilities-self}, which tells callers what they may do on given paths. */
final class CapabilityRoutes {

  private final NodeState node;
  private final MountResolver aliases;

  private CapabilityRoutes(NodeState node, MountResolver aliases) {
    this.node = node;
    this.aliases = aliases;
  }

  static Map<String, Map<String, Route<?>>> of(NodeState node, MountResolver aliases) {
    CapabilityRoutes routes = new CapabilityRoutes(node, aliases);
    return Map.of(
        "sys/capabilities-self",
        Map.of("POST", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, routes::capabilities)));
  }

  private HttpResponse capabilities(Call call, VaultRequest request) throws Exception {
    RawJson sent = request.field("paths").or(() -> request.field("path")).orElse(RawJson.NULL);
    List<String> paths = sent.isArray()
        ? sent.elements().stream().map(RawJson::text).toList()
        : sent.isNull() ? List.of() : Stream.of(sent.text().split(",")).map(String::strip).toList();
    if (paths.isEmpty()) {
      throw Failure.badRequest("paths must be supplied");
    }
    SequencedMap<String, List<String>> found = new LinkedHashMap<>();
    String namespace = request.namespace();
    // Also for paths without an alias, because this waits for the latest policies.
    MountTable table = aliases.aliasTable(call.principal(), namespace, call.deadline());
    for (String path : paths) {
      String[] parts = path.split("/", 2);
      found.put(path, namespace.isEmpty() && AliasOverride.isBuiltInPathOfTenant(aliases, path)
          ? capabilities(call, parts[0], aliases.aliasTable(call.principal(), parts[0], call.deadline()), parts[1])
          : capabilities(call, namespace, table, path));
    }
    return VaultEnvelope.dataAndTopLevel(call, request, out -> {
      found.forEach((path, capabilities) -> {
        out.name(path).beginArray();
        capabilities.forEach(out::string);
        out.endArray();
      });
      if (found.size() == 1) {
        out.name("capabilities").beginArray();
        found.firstEntry().getValue().forEach(out::string);
        out.endArray();
      }
    });
  }

  /** Maps SPIKE permissions to Vault's capability names. */
  private List<String> capabilities(Call call, String namespace, MountTable table, String path) {
    if (call.principal().has(Role.SUPERUSER)) {
      return List.of("root");
    }
    MountResolver.ResolvedAlias alias = MountResolver.ResolvedAlias.find(table, namespace, path).orElse(null);
    if (TransitApi.handlesPath(path) && (alias == null || alias.mount().type() == MountType.KV2)) {
      return TransitApi.capabilities(call, namespace, TransitApi.MOUNT, path.substring(TransitApi.MOUNT.length()),
          node.logState());
    }
    if (alias == null) {
      return versionTwoCapabilities(call, namespace, path);
    }
    return switch (alias.mount().type()) {
      case KV2 -> versionTwoCapabilities(call, namespace, AliasPaths.toDefaultMountPath(alias, alias.remainingPath()));
      case KV1 -> versionOneCapabilities(call, alias);
      case TRANSIT ->
        TransitApi.capabilities(call, namespace, alias.mount().path(), alias.remainingPath(), node.logState());
    };
  }

  private List<String> versionOneCapabilities(Call call, MountResolver.ResolvedAlias alias) {
    Function<String, Stream<String>> under = prefix -> versionTwoCapabilities(call, alias.tenant(),
        AliasPaths.toDefaultMountPath(alias, prefix + alias.remainingPath())).stream();
    List<String> allowed = Stream
        .concat(under.apply("data/").filter(Set.of("create", "delete", "read", "update")::contains),
            under.apply("metadata/").filter("list"::equals))
        .sorted().toList();
    return allowed.isEmpty() ? List.of("deny") : allowed;
  }

  private List<String> versionTwoCapabilities(Call call, String namespace, String path) {
    String[] parts = path.startsWith(MountRoutes.DEFAULT_MOUNT)
        ? path.substring(MountRoutes.DEFAULT_MOUNT.length()).split("/", 2)
        : new String[0];
    if (parts.length < 2) {
      return List.of("deny");
    }
    String secret = namespace.isEmpty() ? parts[1] : "tenants/" + namespace + "/" + parts[1];
    LogState state = node.logState();
    boolean canRead = call.permissions().allows(
        switch (parts[0]) {
          case "metadata" -> Operation.SECRET_METADATA;
          case "subkeys" -> Operation.SECRET_SUBKEYS;
          default -> Operation.SECRET_GET;
        }, secret, state);
    boolean canPut = call.permissions().allows(Operation.SECRET_PUT, secret, state);
    boolean canDelete = call.permissions().allows(
        switch (parts[0]) {
          case "metadata", "destroy" -> Operation.SECRET_DESTROY;
          case "undelete" -> Operation.SECRET_UNDELETE;
          default -> Operation.SECRET_DELETE;
        }, secret, state);
    List<String> capabilities = new ArrayList<>();
    switch (parts[0]) {
      case "data" -> {
        addIfAllowed(capabilities, canRead, canPut, "create", "patch", "read", "update");
        addIfAllowed(capabilities, false, canDelete, "delete");
      }
      case "metadata" -> {
        addIfAllowed(capabilities, canRead, canDelete, "create", "delete", "patch", "read", "update");
        if (call.permissions().allows(Operation.SECRET_LIST, ReservedPaths.SECRETS, state)
            || call.permissions().allows(Operation.SECRET_LIST, secret, state)) {
          capabilities.add("list");
        }
      }
      case "subkeys" -> addIfAllowed(capabilities, canRead, false, "read");
      case "delete", "undelete", "destroy" -> addIfAllowed(capabilities, false, canDelete, "update");
      default -> {
      }
    }
    return capabilities.isEmpty() ? List.of("deny") : capabilities.stream().sorted().toList();
  }

  private static void addIfAllowed(List<String> capabilities, boolean canRead, boolean canChange,
      String... capabilityNames) {
    Stream.of(capabilityNames).filter(word -> word.equals("read") ? canRead : canChange).forEach(capabilities::add);
  }
}
