package io.spike.nexus.api.vault;

import io.spike.api.Issuer;
import io.spike.api.wire.JsonOutput;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.issuer.Issuers;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Describes the built-in auth methods, and the trusted issuers that the caller may see. */
final class AuthMethodRoutes {
  private static final List<String> BUILT_IN = List.of("cert", "jwt", "token");
  private static final Pattern ONE_METHOD = Pattern
      .compile("sys/(?<mounts>mounts/)?auth/(?<name>.+?)(?<tune>/tune)?/?");

  private final Issuers issuers;

  AuthMethodRoutes(Issuers issuers) {
    this.issuers = issuers;
  }

  Map<String, Map<String, Route<?>>> routes() {
    return Map.of("sys/auth", Map.of("GET", VaultRequest.anyCallerRoute(Operation.CAPABILITIES_READ, this::list)));
  }

  /** Matches a request that reads or tunes one method. It needs a permission, so that a hidden method does not seem deleted. */
  Optional<RouteMatch<?>> find(String httpMethod, String namespace, String path) {
    Matcher parts = path.startsWith("sys/") ? ONE_METHOD.matcher(path) : null;
    if (parts == null || !parts.matches()) {
      return Optional.empty();
    }
    boolean isTune = parts.group("tune") != null;
    if (!httpMethod.equals("GET") && !(httpMethod.equals("POST") && isTune)) {
      return Optional.empty();
    }
    String name = parts.group("name");
    Route<VaultRequest> route = new Route<>(Operation.ISSUER_LIST, VaultRequest::read,
        _ -> IssuerNames.resource(namespace, ""),
        (call, request) -> {
          // Not those of the system tenant, which a namespace can log in through but does not own.
          String type = types(issuers.list(call, namespace).value()).get(name);
          if (type == null) {
            // Terraform matches these words.
            throw Failure
                .badRequest((parts.group("mounts") == null ? "No auth engine at " : "No secret engine mount at auth/")
                    + name + "/");
          }
          if (httpMethod.equals("POST")) {
            throw Failure.badRequest(
                "an auth method cannot be tuned: omit its description and settings, and set TTLs on its roles");
          }
          return VaultEnvelope.dataAndTopLevel(call, request,
              isTune ? AuthMethodRoutes::writeConfig : out -> writeFields(out, name, type));
        });
    return Optional.of(new RouteMatch<>(route, Map.of(VaultRequest.NAMESPACE, namespace)));
  }

  private HttpResponse list(Call call, VaultRequest request) throws Exception {
    Map<String, String> types = types(issuers.visibleIssuers(call, request.namespace()).values());
    return VaultEnvelope.dataAndTopLevel(call, request,
        out -> types.forEach((name, type) -> writeFields(out.name(name + "/").beginObject(), name, type).endObject()));
  }

  private static Map<String, String> types(Collection<Issuer> issuers) {
    Map<String, String> types = new TreeMap<>();
    BUILT_IN.forEach(name -> types.put(name, name));
    issuers.forEach(issuer -> types.put(issuer.name(), issuer.isAppRole() ? issuer.type() : "jwt"));
    return types;
  }

  /** Terraform would try to remove a description that it did not set. */
  private static JsonOutput writeFields(JsonOutput out, String name, String type) {
    return writeConfig(
        out.name("type").string(type).name("accessor").string("auth_" + name + "_spike").name("description").string("")
            .name("local").bool(false).name("options").nullValue().name("config").beginObject())
        .endObject();
  }

  private static JsonOutput writeConfig(JsonOutput out) {
    return out.name("default_lease_ttl").number(0).name("max_lease_ttl").number(0);
  }
}
