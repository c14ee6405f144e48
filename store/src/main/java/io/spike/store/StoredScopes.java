package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.log.LogStore;
import io.spike.store.projection.TenantScopes;
import io.spike.store.projection.Unsealed;
import io.spike.store.proposal.Mutation;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.Secret;
import io.spike.store.secret.SecretPast;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSettings;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Reads scopes: tenant folders with their own usage counters and limits. Thread-safe; throws {@link SealedException}
 * while sealed.
 */
public final class StoredScopes {

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  StoredScopes(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** A scope; {@code folder} is relative to the tenant, such as {@code team-a}. */
  public record Scope(String folder, TenantSettings limits, Usage usage) {}

  /** A tenant's scopes, sorted by folder, including those that no longer have a limit. */
  public List<Scope> of(int tenant) {
    return unsealed.get().scopes().of(tenant).entrySet().stream()
        .map(each -> scope(each.getKey(), new TenantScopes.ScopeId(tenant, each.getValue()))).toList();
  }

  /** The scope at a tenant's folder; empty if there is none. */
  public Optional<Scope> find(int tenant, String folder) {
    return id(tenant, folder).map(id -> scope(folder, id));
  }

  /** Identifies the usage counters of the scope at a tenant's folder; empty if there is none. */
  public Optional<TenantScopes.ScopeId> id(int tenant, String folder) {
    return Optional.ofNullable(unsealed.get().scopes().of(tenant).get(folder))
        .map(scope -> new TenantScopes.ScopeId(tenant, scope));
  }

  private Scope scope(String folder, TenantScopes.ScopeId id) {
    return new Scope(folder, log.scope(id.tenant(), id.scope()).orElseThrow().limits(),
        log.usage(id.tenant(), id.scope()).plus(unsealed.get().metadata().below(id.tenant(), folder + "/")));
  }

  /** The folder of a scope by its number; empty for one that is not known. */
  public Optional<String> folder(int tenant, int scope) {
    return unsealed.get().scopes().folder(new TenantScopes.ScopeId(tenant, scope));
  }

  /** Scopes whose usage does not yet include the secrets that existed before their first entry. */
  public Set<TenantScopes.ScopeId> uncounted() {
    return unsealed.get().scopes().uncounted();
  }

  /**
   * Counts the secrets that existed before the scope, as of its first entry, so the result does not depend on timing or
   * concurrent writes. Visits every secret in the scope.
   *
   * @return the mutation that records the count; empty if the scope is no longer known
   */
  public Optional<Mutation> count(TenantScopes.ScopeId id) {
    Unsealed open = unsealed.get();
    // Scopes are updated before names, so do not read between the two.
    Optional<Before> before = log.withApplyPaused(() -> before(open, id));
    if (unsealed.get() != open) {
      throw new SealedException("the store was sealed during the request");
    }
    if (before.isEmpty()) {
      return Optional.empty();
    }
    TenantKeys keys = Unsealing.keys(open, id.tenant());
    Usage usage = Usage.NONE;
    for (String path : before.get().paths) {
      // The name in an entry may resolve to nothing if its proposer was faulty.
      Optional<Secret> then = log.secret(id.tenant(), keys.stream(Subject.SECRET, TenantPath.parse(path).path()))
          .flatMap(now -> SecretPast.of(now, before.get().end, log::requireEntry)).map(SecretPast::state);
      usage = usage.plus(then.map(this::usage).orElse(Usage.NONE));
    }
    return Optional.of(Mutation.of(before.get().folder, new ScopeEvent.ScopeCounted(id.scope(), usage)));
  }

  /**
   * The secrets that existed before a scope was created.
   *
   * @param end sequence of the scope's first entry
   * @param paths SPIKE paths of the secrets in it
   */
  private record Before(String folder, long end, List<String> paths) {}

  private Optional<Before> before(Unsealed open, TenantScopes.ScopeId id) {
    return open.scopes().folder(id).map(folder -> {
      String tenant = open.tenants().name(id.tenant()).orElseThrow();
      long end = log.scope(id.tenant(), id.scope()).orElseThrow().named();
      return new Before(folder, end, open.secrets().find(new TenantPath(tenant, folder + "/").full(), end));
    });
  }

  private Usage usage(Secret secret) {
    List<Secret.Version> versions = secret.versions().stream().filter(Secret.Version::hasValue).toList();
    long bytes = versions.stream()
        .mapToLong(version -> log.requireEntry(version.sequence()).header().payload(PayloadType.VALUE)
            .map(PayloadInfo::size).orElse(0))
        .sum();
    return new Usage(versions.isEmpty() ? 0 : 1, versions.size(), bytes, 0);
  }
}
