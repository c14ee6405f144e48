package io.spike.nexus.inspect.exposure;

import io.spike.identity.Role;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Principal;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.exposure.VersionOrigins.Origin;
import io.spike.store.EventStore;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Decides which secrets a report may compare. A match between a guess and a secret would confirm the guess, so two
 * versions are compared only within a {@link Zone}. No decision depends on a value. For one query; not thread-safe.
 */
final class ComparisonRules {

  /** A read is timed by its node's clock, and a write by the leader's. */
  private static final long CLOCK_SKEW_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final EventStore store;
  private final Authorizer authorizer;
  private final AccessEvaluator access;
  private final Principal caller;
  private final SecretLookup secrets;
  private final VersionOrigins origins;
  private final Map<String, Boolean> isReadableByPath = new HashMap<>();
  private final Map<Origin, List<Zone>> zones = new HashMap<>();

  /** Versions among which a match reveals no value to the caller or to a writer. */
  sealed interface Zone {}

  /** The caller may read them. */
  private record ReadableByCaller() implements Zone {}

  /** Only superusers wrote them, and superusers may read them. */
  private record BySuperusers() implements Zone {}

  /** They are in one tenant, and only its administrators wrote them. */
  private record ByAdministrators(int tenant) implements Zone {}

  /** One identity wrote them, in open tenants (0) or in one closed tenant. */
  private record ByWriter(String id, int closedTenant) implements Zone {}

  ComparisonRules(EventStore store, Authorizer authorizer, AccessEvaluator access, Principal caller,
      SecretLookup secrets) {
    this.store = store;
    this.authorizer = authorizer;
    this.access = access;
    this.caller = caller;
    this.secrets = secrets;
    this.origins = new VersionOrigins(store);
  }

  /** An administrator can undelete a secret and extend its validity, so neither limits what it may read. */
  boolean mayRead(String path) {
    return isReadableByPath.computeIfAbsent(path, _ -> access.decide(caller, AccessRequest.read(path)).isGranted()
        && (caller.isAdministrator() || secrets.isReadableBy(caller, path, 0)));
  }

  boolean mayRead(VersionAt version) {
    return mayRead(version.path())
        && (caller.isAdministrator() || secrets.isReadableBy(caller, version.path(), version.number()));
  }

  /** @param reads supplies the reads of {@code source} */
  boolean mayCompare(VersionAt source, VersionAt holder, Supplier<List<SecretUseSummary>> reads) {
    if (mayRead(source) && mayRead(holder)) {
      return true;
    }
    Origin origin = originOf(source);
    List<Zone> holderZones = zonesOf(originOf(holder));
    return !Collections.disjoint(zonesOf(origin), holderZones) || reads.get().stream()
        .anyMatch(
            read -> holderZones.contains(writtenBy(read.identity(), origin.tenant())) && isWrittenAfter(holder, read));
  }

  boolean isWrittenAfter(VersionAt version, SecretUseSummary read) {
    return store.log().latestTimeOf(version.sequence()) + CLOCK_SKEW_NANOS >= read.firstTime();
  }

  Origin originOf(VersionAt version) {
    return origins.of(version.secret(), version.sequence());
  }

  List<Zone> zonesOf(Origin origin) {
    return zones.computeIfAbsent(origin, this::findZones);
  }

  boolean isReadable(Origin origin) {
    return zonesOf(origin).contains(new ReadableByCaller());
  }

  /** The versions into which a reader may have copied a value of this tenant. */
  Zone writtenBy(String id, int tenant) {
    return new ByWriter(id, isClosed(tenant) ? tenant : 0);
  }

  private List<Zone> findZones(Origin origin) {
    int tenant = origin.tenant();
    List<Zone> found = new ArrayList<>();
    // An administrator is allowed by a role or scope that covers the whole tenant, never by a policy.
    if (caller.isAdministrator() && access.decide(caller, AccessRequest.read(anyPath(tenant))).isGranted()) {
      found.add(new ReadableByCaller());
    }
    List<Principal> writers = origin.writers().stream().flatMap(id -> KnownIdentities.parseId(id).stream())
        .map(authorizer::principal).toList();
    if (writers.size() < origin.writers().size()) {
      return found;
    }
    if (!isClosed(tenant) && writers.stream().allMatch(writer -> writer.has(Role.SUPERUSER))) {
      found.add(new BySuperusers());
    }
    if (writers.stream().allMatch(Principal::isAdministrator)) {
      found.add(new ByAdministrators(tenant));
    }
    if (writers.size() == 1) {
      found.add(writtenBy(writers.getFirst().toString(), tenant));
    }
    return found;
  }

  private boolean isClosed(int tenant) {
    return authorizer.isClosedToOperators(anyPath(tenant));
  }

  private String anyPath(int tenant) {
    return new TenantPath(store.tenants().name(tenant).orElseThrow(), "-").fullPath();
  }
}
