package io.spike.store;

import io.spike.store.crypto.SealedException;
import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadType;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Usage;
import io.spike.store.log.LogStore;
import io.spike.store.projection.TenantScopes;
import io.spike.store.projection.UnsealedState;
import io.spike.store.proposal.Mutation;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.PastSecret;
import io.spike.store.secret.Secret;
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
  private final Supplier<UnsealedState> unsealed;

  StoredScopes(LogStore log, Supplier<UnsealedState> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /** A scope; {@code folder} is relative to the tenant, such as {@code team-a}. */
  public record Scope(String folder, TenantSettings limits, Usage usage) {}

  /** A tenant's scopes, sorted by folder, including those that no longer have a limit. */
  public List<Scope> list(int tenant) {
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
        log.usage(id.tenant(), id.scope()).plus(unsealed.get().metadata().usageUnder(id.tenant(), folder + "/")));
  }

  /** The folder of a scope by its number; empty for one that is not known. */
  public Optional<String> folder(int tenant, int scope) {
    return unsealed.get().scopes().folder(new TenantScopes.ScopeId(tenant, scope));
  }

  /** Scopes whose usage does not yet include the secrets that existed before their first entry. */
  public Set<TenantScopes.ScopeId> uncountedScopes() {
    return unsealed.get().scopes().uncountedScopes();
  }

  /**
   * Counts the secrets that existed before the scope, as of its first entry, so the result does not depend on timing or
   * concurrent writes. Visits every secret in the scope.
   *
   * @return the mutation that records the count; empty if the scope is no longer known
   */
  public Optional<Mutation> countExistingUsage(TenantScopes.ScopeId id) {
    UnsealedState unsealedState = unsealed.get();
    // Loading may be slow, so do it before apply is paused.
    unsealedState.scopes().folder(id).flatMap(_ -> unsealedState.tenants().name(id.tenant()))
        .ifPresent(tenant -> unsealedState.secrets().load(new TenantPath(tenant, "-").fullPath()));
    // Scopes are updated before names, so do not read between the two.
    Optional<ExistingSecrets> existing = log.withApplyPaused(() -> findExistingSecrets(unsealedState, id));
    if (unsealed.get() != unsealedState) {
      throw new SealedException("the store was sealed during the request");
    }
    if (existing.isEmpty()) {
      return Optional.empty();
    }
    TenantKeys keys = SealManager.requireKeys(unsealedState, id.tenant());
    Usage usage = Usage.NONE;
    for (String path : existing.get().paths) {
      // The name in an entry may resolve to nothing if its proposer was faulty.
      Optional<Secret> pastSecret = log
          .secret(id.tenant(), keys.blindPath(Subject.SECRET, TenantPath.parse(path).path()))
          .flatMap(now -> PastSecret.of(now, existing.get().end, log::requireEntry)).map(PastSecret::state);
      usage = usage.plus(pastSecret.map(this::usage).orElse(Usage.NONE));
    }
    return Optional.of(Mutation.of(existing.get().folder, new ScopeEvent.ScopeCounted(id.scope(), usage)));
  }

  /**
   * The secrets that existed before a scope was created.
   *
   * @param end sequence of the scope's first entry
   * @param paths full paths of the secrets in it
   */
  private record ExistingSecrets(String folder, long end, List<String> paths) {}

  private Optional<ExistingSecrets> findExistingSecrets(UnsealedState unsealedState, TenantScopes.ScopeId id) {
    return unsealedState.scopes().folder(id).map(folder -> {
      String tenant = unsealedState.tenants().name(id.tenant()).orElseThrow();
      long end = log.scope(id.tenant(), id.scope()).orElseThrow().firstSequence();
      return new ExistingSecrets(folder, end,
          unsealedState.secrets().find(new TenantPath(tenant, folder + "/").fullPath(), end));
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
