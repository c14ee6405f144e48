package io.spike.cli.importing;

import io.spike.api.AppRoleSettings;
import io.spike.api.Issuer;
import io.spike.api.IssuerRequest;
import io.spike.api.IssuerRole;
import io.spike.api.PutIssuerRequest;
import io.spike.api.endpoint.AuthEndpoints;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Copies the roles of Vault's AppRole methods, with their role IDs. Changes no existing role. Not thread-safe. */
final class AppRoleImporter {

  /** Fields that are imported, or that restrict nothing. */
  private static final Set<String> SUPPORTED_FIELDS = Set.of("bind_secret_id", "local_secret_ids", "secret_id_ttl",
      "secret_id_num_uses", "secret_id_bound_cidrs", "policies", "token_policies", "token_no_default_policy",
      "token_ttl", "token_max_ttl", "token_explicit_max_ttl", "period", "token_period", "token_type", "alias_metadata");
  private static final long MAX_RENEWAL_SECONDS = Duration.ofHours(24).toSeconds();

  private final VaultApi source;
  private final SpikeClient target;
  private final String tenant;
  private final boolean dryRun;
  private final ImportReport report;
  private final Set<String> disabledAliases = new HashSet<>();
  private final Map<String, BooleanSupplier> deferred = new LinkedHashMap<>();

  AppRoleImporter(VaultApi source, SpikeClient target, String tenant, boolean dryRun, ImportReport report) {
    this.source = source;
    this.target = target;
    this.tenant = tenant;
    this.dryRun = dryRun;
    this.report = report;
  }

  /**
   * Returns the roles whose policies can be imported.
   *
   * @param disabled the aliases of disabled entities, as {@code auth/METHOD/ROLE_ID}
   */
  List<VaultRoles.Role> run(Set<String> disabled, boolean isWhole) throws IOException, InterruptedException {
    disabledAliases.addAll(disabled);
    List<VaultRoles.Role> imported = new ArrayList<>();
    Set<String> sourceRoles = new HashSet<>();
    try {
      for (Map.Entry<String, RawJson> method : source.read("sys/auth").orElse(RawJson.NULL).members().entrySet()) {
        if (method.getValue().isObject()
            && VaultRoles.text(method.getValue().members(), "type").equals(Issuer.APP_ROLE)) {
          String issuer = method.getKey().replaceFirst("/$", "");
          String trustDomain = URI.create(target.whoAmI().spiffeId()).getAuthority();
          Map<String, RawJson> tuning = method.getValue().members().getOrDefault("config", RawJson.NULL).members();
          List<String> names = source.list("auth/" + VaultApi.encodePath(issuer) + "/role");
          names.forEach(name -> sourceRoles.add(issuer + "/" + name));
          for (String name : names) {
            importRole(issuer, tuning, name,
                "spiffe://" + trustDomain + IssuerRole.defaultAppRoleId(tenant, issuer, name))
                .ifPresent(imported::add);
          }
        }
      }
      if (isWhole || !sourceRoles.isEmpty()) {
        reportRemoved(sourceRoles);
      }
    } catch (VaultApi.StatusException e) {
      report.skip("AppRole roles", "the source " + e.getMessage());
    }
    return imported;
  }

  private void reportRemoved(Set<String> sourceRoles) {
    try {
      target.call(AuthEndpoints.LIST_ISSUERS, new IssuerRequest(tenant, "")).issuers().stream()
          .filter(issuer -> issuer.isAppRole() && issuer.tenant().equals(tenant))
          .flatMap(issuer -> issuer.roles().stream().map(role -> issuer.name() + "/" + role.name()))
          .filter(role -> !sourceRoles.contains(role)).forEach(role -> report.skip("AppRole role " + role,
              "it can log in here, but the source does not have it; if it was removed there, run 'spike auth role delete'"));
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND) {
        throw e;
      }
    }
  }

  private Optional<VaultRoles.Role> importRole(String issuer, Map<String, RawJson> tuning, String name, String spiffeId)
      throws IOException, InterruptedException {
    String fullName = issuer + "/" + name;
    String path = "auth/" + VaultApi.encodePath(issuer + "/role/" + name);
    try {
      Map<String, RawJson> fields = source.read(path).orElse(RawJson.NULL).members();
      List<String> unsupported = new ArrayList<>(VaultFields.findConditions(fields, SUPPORTED_FIELDS));
      if (!VaultRoles.text(fields, "bind_secret_id").equals("true")) {
        unsupported.add("bind_secret_id=false");
      }
      if (!unsupported.isEmpty()) {
        report.skipAppRole(fullName, "it sets " + String.join(", ", unsupported) + ", which SPIKE does not support");
        return Optional.empty();
      }
      String roleId = VaultRoles.text(source.read(path + "/role-id").orElse(RawJson.NULL).members(), "role_id");
      if (disabledAliases.contains("auth/" + issuer + "/" + roleId)) {
        report.skipAppRole(fullName,
            "its entity is disabled in the source; if an earlier import created the role, delete it");
        return Optional.empty();
      }
      if (!storeOrDefer(issuer, convert(name, spiffeId, roleId, fields, tuning))) {
        return Optional.empty();
      }
      reportSecretIds(fullName, path);
      return Optional.of(new VaultRoles.Role(fullName, "^" + VaultRoles.escapeRegex(spiffeId) + "$",
          VaultRoles.policies(fields), List.of()));
    } catch (VaultApi.StatusException e) {
      report.skipAppRole(fullName, "the source " + e.getMessage());
    } catch (SpikeException e) {
      reportRejection(fullName, e);
    }
    return Optional.empty();
  }

  private void reportRejection(String fullName, SpikeException e) {
    switch (e.kind()) {
      case INVALID, CONFLICT, NOT_FOUND, CLOSED ->
        report.skipAppRole(fullName, "rejected by this cluster: " + e.getMessage());
      case DENIED, GONE, QUOTA, NOT_READY, UNAVAILABLE -> throw e;
    }
  }

  /** A new tenant exists only once its first secret is imported. */
  private boolean storeOrDefer(String issuer, IssuerRole role) {
    try {
      return store(issuer, role);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.NOT_FOUND) {
        throw e;
      }
      deferred.put(issuer + "/" + role.name(), () -> store(issuer, role));
      return true;
    }
  }

  /** Call it after the secrets. Returns the names of the roles from {@link #run} that this cluster lacks after all. */
  Set<String> storeDeferred() {
    Set<String> missing = new HashSet<>(deferred.keySet());
    deferred.forEach((name, write) -> {
      try {
        if (write.getAsBoolean()) {
          missing.remove(name);
        }
      } catch (SpikeException e) {
        reportRejection(name, e);
      }
    });
    return missing;
  }

  private void reportSecretIds(String fullName, String path) throws IOException, InterruptedException {
    try {
      if (source.list(path + "/secret-id").isEmpty()) {
        return;
      }
    } catch (VaultApi.StatusException _) {
      // It may have some.
    }
    report.skip("secret IDs of role " + fullName,
        "Vault does not return them; create new ones with 'spike auth secret-id create'");
  }

  private static IssuerRole convert(String name, String spiffeId, String roleId, Map<String, RawJson> fields,
      Map<String, RawJson> tuning) {
    long methodMaxTtl = number(tuning, "max_lease_ttl");
    long period = Math.max(number(fields, "token_period"), number(fields, "period"));
    long maxTtl = LongStream
        .of(number(fields, "token_explicit_max_ttl"), period == 0 ? number(fields, "token_max_ttl") : 0,
            period == 0 ? methodMaxTtl : 0)
        .filter(limit -> limit > 0).map(limit -> Math.min(limit, MAX_RENEWAL_SECONDS)).min().orElse(0);
    long ttl = LongStream.of(period, number(fields, "token_ttl"), number(tuning, "default_lease_ttl"))
        .filter(each -> each > 0)
        .map(each -> methodMaxTtl == 0 ? each : Math.min(each, methodMaxTtl)).findFirst().orElse(0);
    String type = period != 0 ? "periodic" : VaultRoles.text(fields, "token_type").endsWith("batch") ? "batch" : "";
    return new IssuerRole(name, spiffeId, Map.of(), type, maxTtl == 0 ? ttl : Math.min(ttl, maxTtl), maxTtl, 0, "",
        new AppRoleSettings(roleId, number(fields, "secret_id_ttl"), number(fields, "secret_id_num_uses"),
            VaultRoles.strings(fields, "secret_id_bound_cidrs")));
  }

  private static long number(Map<String, RawJson> fields, String name) {
    RawJson value = fields.getOrDefault(name, RawJson.NULL);
    return value.isNull() ? 0 : Long.parseLong(value.text());
  }

  /** Returns false if this cluster has a different role of that name. */
  private boolean store(String issuerName, IssuerRole role) {
    String fullName = issuerName + "/" + role.name();
    Issuer issuer = findIssuer(issuerName).orElseGet(() -> Issuer.appRole(issuerName, tenant));
    Optional<IssuerRole> existing = issuer.roles().stream().filter(each -> each.name().equals(role.name())).findFirst();
    if (existing.isPresent()) {
      if (!existing.get().spiffeId().equals(role.spiffeId())
          || !existing.get().appRoleOrDefaults().equals(role.appRoleOrDefaults())) {
        report.skipAppRole(fullName, "a different role with this name already exists in this cluster");
        return false;
      }
      if ((existing.get().tokenType().equals("periodic") && !role.tokenType().equals("periodic"))
          || mayExceed(existing.get().ttlSeconds(), role.ttlSeconds())
          || mayExceed(existing.get().maxTtlSeconds(), role.maxTtlSeconds())) {
        report.skip("token lifetimes of role " + fullName,
            "they differ from the source, and may be longer here; set them with 'spike auth role update'");
      }
    } else {
      addWithinTtlLimit(issuer, role);
    }
    report.countAppRole(fullName, role.spiffeId(), existing.isEmpty());
    return true;
  }

  /** 0 stands for a default. */
  private static boolean mayExceed(long seconds, long limit) {
    return limit != 0 && (seconds == 0 || seconds > limit);
  }

  private Optional<Issuer> findIssuer(String name) {
    try {
      return target.call(AuthEndpoints.GET_ISSUER, new IssuerRequest(tenant, name)).issuers().stream().findFirst();
    } catch (SpikeException e) {
      if (e.kind() == SpikeException.Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Only the server knows its longest token TTL, which is also its default. */
  private void addWithinTtlLimit(Issuer issuer, IssuerRole role) {
    try {
      add(issuer, role);
    } catch (SpikeException e) {
      if (e.kind() != SpikeException.Kind.INVALID || role.ttlSeconds() == 0) {
        throw e;
      }
      add(issuer, new IssuerRole(role.name(), role.spiffeId(), Map.of(), role.tokenType(), 0, role.maxTtlSeconds(), 0,
          "", role.appRole()));
      report.skip("token TTL of role " + issuer.name() + "/" + role.name(),
          role.ttlSeconds() + " seconds is more than SPIKE_NEXUS_TOKEN_TTL, which applies instead");
    }
  }

  private void add(Issuer issuer, IssuerRole role) {
    try {
      target.call(dryRun ? AuthEndpoints.CHECK_ISSUER : AuthEndpoints.PUT_ISSUER,
          new PutIssuerRequest(issuer.with(Stream.concat(issuer.roles().stream(), Stream.of(role)).toList(), 0),
              OptionalLong.of(issuer.version())));
    } catch (SpikeException e) {
      // A dry run has not created the tenant.
      if (!dryRun || e.kind() != SpikeException.Kind.NOT_FOUND) {
        throw e;
      }
    }
  }
}
