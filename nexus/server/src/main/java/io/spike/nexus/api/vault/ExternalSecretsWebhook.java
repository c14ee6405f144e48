package io.spike.nexus.api.vault;

import io.spike.api.secret.SecretLocation;
import io.spike.api.wire.RawJson;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.http.RouteMatch;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.crypto.Crypto;
import io.spike.store.tenant.TenantPath;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves the webhook provider of External Secrets Operator: {@code GET /secrets/NAME}, with tenant, cluster and
 * namespace in headers. The provider sends no certificate, query-escapes names, reads numbers as doubles, and deletes
 * its copy on 404. So values are returned as strings, and 404 only ever means that the secret does not exist.
 */
final class ExternalSecretsWebhook {

  private static final String ROOT = "/secrets/";

  private final SecretService secrets;
  private final Route<?> route;

  ExternalSecretsWebhook(SecretService secrets, VaultIndexCheck index) {
    this.secrets = secrets;
    this.route = VaultRequest.secretRoute(Operation.SECRET_GET, index.requireIndexReached(this::read));
  }

  /** Whether a path, as sent, is the webhook's. */
  static boolean handlesPath(String path) {
    return path.startsWith(ROOT);
  }

  /** The tenant that a request names; empty for none. */
  static String tenant(HttpRequest request) throws Failure {
    String tenant = header(request, "X-Tenant");
    if (!tenant.isEmpty() && !TenantPath.NAME.matcher(tenant).matches()) {
      throw Failure.badRequest("X-Tenant is not a valid tenant name: use 1 to 63 lowercase letters, digits and "
          + "hyphens, starting with a letter or digit");
    }
    return tenant;
  }

  RouteMatch<?> find(HttpRequest request, String tenant) throws Failure {
    if (!request.method().equals("GET")) {
      throw VaultFailures.WEBHOOK_READ_ONLY;
    }
    return new RouteMatch<>(route,
        Map.of(VaultRequest.NAMESPACE, tenant, VaultRequest.PATH, folder(request) + secretName(request.path())));
  }

  /** The folder within the tenant for a cluster's or namespace's secrets. */
  private static String folder(HttpRequest request) throws Failure {
    String cluster = header(request, "X-Cluster");
    String namespace = header(request, "X-Namespace");
    if (cluster.isEmpty() && !namespace.isEmpty()) {
      throw Failure.badRequest("X-Namespace requires X-Cluster");
    }
    return cluster.isEmpty() ? "" : SecretLocation.folderInTenant(cluster, namespace);
  }

  /** A header that must be a single path segment or absent. */
  private static String header(HttpRequest request, String name) throws Failure {
    String value = request.header(name).orElse("").strip();
    if (value.contains("/")) {
      throw Failure.badRequest(name + " must not contain a slash");
    }
    return value;
  }

  private static String secretName(String path) throws Failure {
    try {
      return URLDecoder.decode(path.substring(ROOT.length()), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException _) {
      throw Failure.badRequest("the path has invalid percent-encoding");
    }
  }

  private HttpResponse read(Call call, VaultRequest request) throws Exception {
    boolean unwrap = request.queryText("unwrap").isEmpty() || VaultKvApi.booleanQuery(request.http(), "unwrap");
    Result<SecretValue> found = secrets.get(call, request.secretPath(), VersionSelection.CURRENT,
        request.queryNumber("version"));
    try (SecretValue value = found.value()) {
      byte[] strings = ValuesJson.strings(value.json());
      try {
        RawJson selectedValue = select(RawJson.of(strings), request.queryText("property"), unwrap);
        return VaultEnvelope.withoutEnvelope(200, out -> {
          out.name("value").raw(selectedValue);
          List<String> warnings = request.warnings();
          if (!warnings.isEmpty()) {
            out.name("warnings").beginArray();
            warnings.forEach(out::string);
            out.endArray();
          }
        });
      } finally {
        Crypto.wipe(strings);
      }
    }
  }

  /**
   * The value of one key, or all keys if none is named.
   *
   * @param unwrap whether a secret whose only key is {@code value} returns just that value, which {@code
   *     dataFrom.extract} cannot read
   */
  private static RawJson select(RawJson all, String property, boolean unwrap) throws Failure {
    Map<String, RawJson> members = all.isObject() ? all.members() : Map.of();
    if (property.isEmpty()) {
      return unwrap && members.size() == 1 ? members.getOrDefault("value", all) : all;
    }
    return Optional.ofNullable(members.get(property))
        .orElseThrow(() -> Failure.badRequest("the secret does not contain the key named by 'property'"));
  }
}
