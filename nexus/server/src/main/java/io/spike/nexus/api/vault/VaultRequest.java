package io.spike.nexus.api.vault;

import io.spike.api.secret.TransitPaths;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.RawJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.Route;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.crypto.Crypto;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * A Vault request. Fields are loosely typed: a number may be a string, and a list a single value. It tracks which
 * parameters its handler has read, so that the response warns about the others. Not thread-safe.
 *
 * @param namespace the tenant's name, empty for the system tenant
 * @param transitMount the mount path of a transit request
 * @param path the secret's path or other suffix of the route's path, decoded once
 * @param unreadFields names in the body that the handler has not read
 * @param unreadQuery the same for the query
 * @param handlerWarnings warnings that the handler has added
 */
record VaultRequest(HttpRequest http, String namespace, String transitMount, String path, RawJson body,
    Set<String> unreadFields,
    Set<String> unreadQuery, List<String> handlerWarnings) implements AutoCloseable {

  static final String NAMESPACE = "namespace";
  static final String PATH = "path";
  static final String TRANSIT_MOUNT = "transitMount";

  private static final Set<String> METHODS_WITH_BODY = Set.of("POST", "PUT", "PATCH");

  /** Reads the body, where the method has one. */
  static VaultRequest read(HttpRequest http, Map<String, String> variables) throws Exception {
    RawJson body = METHODS_WITH_BODY.contains(http.method()) ? parse(http.body()) : RawJson.NULL;
    try {
      if (!body.isObject() && !body.isNull()) {
        throw Failure.badRequest("failed to decode JSON input: the body must be an object");
      }
      Set<String> query = new HashSet<>(http.queryParameters().keySet());
      // These were used to select the route.
      query.removeAll(Set.of("list", "scan"));
      return new VaultRequest(http, variables.getOrDefault(NAMESPACE, ""),
          variables.getOrDefault(TRANSIT_MOUNT, TransitPaths.DEFAULT_MOUNT), variables.getOrDefault(PATH, ""), body,
          new HashSet<>(body.isObject() ? body.members().keySet() : Set.of()), query, new ArrayList<>());
    } catch (Failure e) {
      body.close();
      throw e;
    }
  }

  private static RawJson parse(byte[] body) throws Failure {
    try {
      return body.length == 0 ? RawJson.NULL : RawJson.parse(body);
    } catch (BadMessageException e) {
      throw Failure.badRequest("failed to decode JSON input: " + e.getMessage());
    } finally {
      Crypto.wipe(body);
    }
  }

  /** A route about one secret. */
  static Route<VaultRequest> secretRoute(Operation operation, Route.Handler<VaultRequest> handler) {
    return new Route<>(operation, VaultRequest::read, VaultRequest::fullPath, handler)
        .validatedBy(VaultRequest::validationError);
  }

  /** A route about all secrets of a tenant. */
  static Route<VaultRequest> tenantRoute(Operation operation, Route.Handler<VaultRequest> handler) {
    return new Route<>(operation, VaultRequest::read, VaultRequest::allSecretsResource, handler);
  }

  /** A route open to any caller, except from a credential that is restricted to another namespace. */
  static Route<VaultRequest> anyCallerRoute(Operation operation, Route.Handler<VaultRequest> handler) {
    return new Route<>(operation, VaultRequest::read, _ -> operation.auditName(), handler)
        .withTenantCheck(VaultRequest::namespace);
  }

  /** The SPIKE path of the secret. */
  String fullPath() {
    return namespace.isEmpty() ? path : "tenants/" + namespace + "/" + path;
  }

  private String allSecretsResource() {
    return namespace.isEmpty() ? ReservedPaths.SECRETS : "tenants/" + namespace + "/" + ReservedPaths.SECRETS;
  }

  private @Nullable String validationError() {
    return path.endsWith("/") ? "cannot write to a path ending in '/'" : SecretPaths.validationError(fullPath());
  }

  /** The qualified name of the transit key. */
  String transitKey() {
    return TransitPaths.qualifiedName(transitMount, path);
  }

  TenantPath secretPath() {
    return TenantPath.parse(fullPath());
  }

  // ---- fields

  /** A field of the body; empty if absent or null. */
  Optional<RawJson> field(String name) {
    return fieldOrNull(name).filter(value -> !value.isNull());
  }

  /** A field of the body, which may be JSON null; empty if absent. */
  Optional<RawJson> fieldOrNull(String name) {
    unreadFields.remove(name);
    return Optional.ofNullable(fields().get(name));
  }

  /** A field as text; empty if absent, null or the empty string. */
  Optional<String> text(String name) {
    return field(name).map(RawJson::text).filter(text -> !text.isEmpty());
  }

  /** A query parameter; the empty string if absent. */
  String queryText(String name) {
    unreadQuery.remove(name);
    return http.query(name).orElse("");
  }

  /** All fields of the body; none counts as read. */
  SequencedMap<String, RawJson> fields() {
    return body.isObject() ? body.members() : new java.util.LinkedHashMap<>();
  }

  /** A numeric query parameter; 0 if it is absent or empty. */
  long queryNumber(String name) throws Failure {
    String sent = queryText(name);
    return sent.isEmpty() ? 0 : number(name, sent);
  }

  OptionalLong number(String name) throws Failure {
    Optional<RawJson> sent = field(name);
    return sent.isEmpty() ? OptionalLong.empty() : OptionalLong.of(number(name, sent.get().text()));
  }

  static long number(String name, String text) throws Failure {
    try {
      return Long.parseLong(text.trim());
    } catch (NumberFormatException _) {
      throw invalidField(name, "expected an integer");
    }
  }

  Optional<Boolean> booleanField(String name) throws Failure {
    Optional<RawJson> sent = field(name);
    if (sent.isEmpty()) {
      return Optional.empty();
    }
    return switch (sent.get().text().toLowerCase(Locale.ROOT)) {
      case "true", "t", "1" -> Optional.of(true);
      case "false", "f", "0", "" -> Optional.of(false);
      default -> throw invalidField(name, "expected true or false");
    };
  }

  /** A duration in a field, nanoseconds. */
  OptionalLong duration(String name) throws Failure {
    Optional<RawJson> sent = field(name);
    try {
      return sent.isEmpty() ? OptionalLong.empty() : OptionalLong.of(Durations.parse(sent.get().text()));
    } catch (IllegalArgumentException _) {
      throw invalidField(name, "expected a duration such as 90, 30s or 1h30m");
    }
  }

  /** The requested versions, sent as numbers, strings or one comma-separated string. */
  List<Long> versions() throws Failure {
    Optional<RawJson> sent = field("versions");
    List<Long> versions = new ArrayList<>();
    if (sent.isPresent()) {
      List<RawJson> each = sent.get().isArray() ? sent.get().elements() : List.of(sent.get());
      for (RawJson value : each) {
        for (String text : value.text().split(",")) {
          versions.add(number("versions", text));
        }
      }
    }
    return versions;
  }

  void warn(String warning) {
    handlerWarnings.add(warning);
  }

  /** The handler's warnings, then Vault's about the parameters that it has not read. */
  List<String> warnings() {
    if (unreadFields.isEmpty() && unreadQuery.isEmpty()) {
      return handlerWarnings;
    }
    TreeSet<String> unread = new TreeSet<>(unreadFields);
    unread.addAll(unreadQuery);
    List<String> all = new ArrayList<>(handlerWarnings);
    all.add("Endpoint ignored these unrecognized parameters: [" + String.join(" ", unread) + "]");
    return all;
  }

  static Failure invalidField(String name, String why) {
    return Failure.badRequest("Field validation failed: error converting input for field \"" + name + "\": " + why);
  }

  @Override
  public void close() {
    body.close();
  }

  /** Omits the path and the body. */
  @Override
  public String toString() {
    return "VaultRequest[" + http.method() + "]";
  }
}
