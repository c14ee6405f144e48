package io.spike.store;

import io.spike.store.crypto.TenantKeys;
import io.spike.store.entry.Part;
import io.spike.store.entry.PartInfo;
import io.spike.store.entry.Subject;
import io.spike.store.entry.Use;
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

/** Parts of tenants that are counted by themselves, with their limits. Thread-safe; throws {@link SealedException} while sealed. */
public final class StoredScopes {

  private final LogStore log;
  private final Supplier<Unsealed> unsealed;

  StoredScopes(LogStore log, Supplier<Unsealed> unsealed) {
    this.log = log;
    this.unsealed = unsealed;
  }

  /**
   * One of them.
   *
   * @param folder inside the tenant, such as {@code team-a}
   */
  public record Scope(String folder, TenantSettings limits, Use use) {}

  /** Those of a tenant, by folder; also such as have no limit any more. */
  public List<Scope> of(int tenant) {
    return unsealed.get().scopes().of(tenant).entrySet().stream()
        .map(each -> scope(each.getKey(), new TenantScopes.Place(tenant, each.getValue()))).toList();
  }

  /** The one at a folder of a tenant; empty where there is none. */
  public Optional<Scope> find(int tenant, String folder) {
    return place(tenant, folder).map(place -> scope(folder, place));
  }

  /** Where the one at a folder of a tenant is counted; empty where there is none. */
  public Optional<TenantScopes.Place> place(int tenant, String folder) {
    return Optional.ofNullable(unsealed.get().scopes().of(tenant).get(folder))
        .map(scope -> new TenantScopes.Place(tenant, scope));
  }

  private Scope scope(String folder, TenantScopes.Place place) {
    return new Scope(folder, log.scope(place.tenant(), place.scope()).orElseThrow().limits(),
        log.use(place.tenant(), place.scope()).plus(unsealed.get().metadata().below(place.tenant(), folder + "/")));
  }

  /** The folder of a scope by its number; empty for one that is not known. */
  public Optional<String> folder(int tenant, int scope) {
    return unsealed.get().scopes().folder(new TenantScopes.Place(tenant, scope));
  }

  /** Those whose use is without what was there before their first entry. */
  public Set<TenantScopes.Place> uncounted() {
    return unsealed.get().scopes().uncounted();
  }

  /**
   * Counts what was there before: as of the first entry of the scope, so that it does not matter when that is done, or what is written
   * meanwhile. Takes as long as it takes to look at all its secrets.
   *
   * @return the wish that puts it into the log; empty where the scope is not known any more
   */
  public Optional<Mutation> count(TenantScopes.Place place) {
    Unsealed open = unsealed.get();
    // Parts are learned before names are, so there is no looking in between.
    Optional<Before> before = log.standingStill(() -> before(open, place));
    if (unsealed.get() != open) {
      throw new SealedException("the store was sealed meanwhile");
    }
    if (before.isEmpty()) {
      return Optional.empty();
    }
    TenantKeys keys = Unsealing.keys(open, place.tenant());
    Use use = Use.NONE;
    for (String path : before.get().paths) {
      // What an entry says its secret is called leads nowhere when its proposer was at fault.
      Optional<Secret> then = log.secret(place.tenant(), keys.stream(Subject.SECRET, TenantPath.parse(path).path()))
          .flatMap(now -> SecretPast.of(now, before.get().end, log::requireEntry)).map(SecretPast::state);
      use = use.plus(then.map(this::use).orElse(Use.NONE));
    }
    return Optional.of(Mutation.of(before.get().folder, new ScopeEvent.ScopeCounted(place.scope(), use)));
  }

  /**
   * What was there before a scope began.
   *
   * @param end sequence of its first entry
   * @param paths SPIKE paths of the secrets in it
   */
  private record Before(String folder, long end, List<String> paths) {}

  private Optional<Before> before(Unsealed open, TenantScopes.Place place) {
    return open.scopes().folder(place).map(folder -> {
      String tenant = open.tenants().name(place.tenant()).orElseThrow();
      long end = log.scope(place.tenant(), place.scope()).orElseThrow().named();
      return new Before(folder, end, open.secrets().find(new TenantPath(tenant, folder + "/").full(), end));
    });
  }

  private Use use(Secret secret) {
    List<Secret.Version> versions = secret.versions().stream().filter(Secret.Version::hasValue).toList();
    long bytes = versions.stream().mapToLong(version -> log.requireEntry(version.sequence()).header().part(Part.VALUE)
        .map(PartInfo::size).orElse(0)).sum();
    return new Use(versions.isEmpty() ? 0 : 1, versions.size(), bytes, 0);
  }
}
