package io.spike.nexus.inspect.exposure;

import io.spike.api.RevocationImpactResponse;
import io.spike.api.RotationCopiesResponse;
import io.spike.api.RotationCopiesResponse.UnmanagedCopy;
import io.spike.api.SecretType;
import io.spike.api.secret.PendingPaths;
import io.spike.api.secret.RevocationImpact;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.DerivedKeyGrants;
import io.spike.nexus.inspect.query.AuditCoverage;
import io.spike.nexus.inspect.value.ValueMatch;
import io.spike.nexus.inspect.value.ValueMatch.Side;
import io.spike.nexus.inspect.value.VersionValues;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.EventStore;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the keys that a rotation would leave with a dead credential. It compares only what the caller may read. Thread-safe. */
public record UnmanagedCopyReport(EventStore store, LogReader reader, MetadataReader metadata, ValueSplitter splitter) {
  private static final int MAX_COPIES = 100;
  private static final Duration TIME_LIMIT = Duration.ofSeconds(2);
  private static final String STOPPED = "the search stopped after " + MAX_COPIES + " copies or "
      + TIME_LIMIT.toSeconds() + " seconds";
  private static final int MAX_SOUGHT_VERSIONS = 32;

  public Result<RotationCopiesResponse> find(Call call, String path) throws Exception {
    return reader.read(call, view -> findInTenant(call, view, path));
  }

  public Result<RevocationImpactResponse> findImpact(Call call, String path, DerivedKeyGrants grants) throws Exception {
    return reader.read(call, view -> findImpact(call, view, path, grants));
  }

  /** Also searches the other tenants, whose copies cannot be derived but break all the same. */
  RevocationImpactResponse findImpact(Call call, ReadView view, String path, DerivedKeyGrants grants) throws Failure {
    RotationCopiesResponse own = findInTenant(call, view, path);
    TenantPath at = TenantPath.parse(path);
    SecretState secret = secretAt(view, at);
    Set<UnmanagedCopy> copies = new LinkedHashSet<>(own.copies());
    String incomplete = own.incomplete();
    if (incomplete.isEmpty()) {
      incomplete = call.principal().scope().isPresent()
          ? "only your tenant was searched"
          : searchOtherTenants(call, view, at, requireCredentials(secret), copies);
    }
    RevocationImpactResponse found = new RevocationImpactResponse(copies.stream().limit(MAX_COPIES).toList(),
        grants.findStalled(call, view, path, secret), own.syncedPaths(), incomplete, null);
    return new RevocationImpactResponse(found.copies(), found.stalledKeys(), found.syncedPaths(), incomplete, null,
        new RevocationImpact(found, Objects.requireNonNull(secret.rotation(path))).describe(false));
  }

  private String searchOtherTenants(Call call, ReadView view, TenantPath source, LiveCredentials credentials,
      Set<UnmanagedCopy> copies) throws Failure {
    Search search = new Search(call, view, source, credentials, copies);
    String incomplete = new AuditCoverage(store).sealedTenants().isEmpty() ? "" : "sealed tenants were not searched";
    for (int number : view.state().tenants().keySet()) {
      String tenant = store.tenants().name(number).orElse(source.tenant());
      if (!tenant.equals(source.tenant()) && store.keys().isTenantLoaded(number)) {
        String gap = search.run(tenant);
        if (gap.equals(STOPPED)) {
          return gap;
        }
        incomplete = gap.isEmpty() ? incomplete : gap;
      }
    }
    return incomplete;
  }

  private SecretState secretAt(ReadView view, TenantPath at) throws Failure {
    return metadata.latest().secret(view.tenantNumber(at.tenant()).orElseThrow(Tenants::notFound), at.path());
  }

  private static LiveCredentials requireCredentials(SecretState secret) throws Failure {
    return secret.credentials().orElseThrow(() -> Failure.notFound("the secret has no rotation rule"));
  }

  private RotationCopiesResponse findInTenant(Call call, ReadView view, String path) throws Failure {
    if (view.isPast()) {
      throw Failure.badRequest("copies can be listed only for the present");
    }
    TenantPath at = TenantPath.parse(path);
    SecretState secret = secretAt(view, at);
    LiveCredentials credentials = requireCredentials(secret);
    List<String> synced = Stream.concat(Stream.of(at.path()), credentials.stored().rule().derivedPaths().stream())
        .filter(each -> secret.related().secret(each).attributes().type() == SecretType.KUBERNETES)
        .map(each -> new TenantPath(at.tenant(), each).fullPath()).toList();
    if (!mayRead(call, path, secret)) {
      return new RotationCopiesResponse(List.of(), synced, "you cannot read the secret's values", null);
    }
    Set<UnmanagedCopy> copies = new LinkedHashSet<>();
    String incomplete = new Search(call, view, at, credentials, copies).run(at.tenant());
    return new RotationCopiesResponse(copies.stream().limit(MAX_COPIES).toList(), synced, incomplete, null);
  }

  private boolean mayRead(Call call, String path, SecretState secret) {
    return secret.isReadableBy(call.principal())
        && call.permissions().allows(Operation.SECRET_GET, path, store.state());
  }

  /** Includes revoked ones, whose copies are already broken. */
  private static VersionValues rotatedValues(ValueFingerprints fingerprints, LiveCredentials credentials) {
    return fingerprints.ofCredentials(
        credentials.secret().versions(VersionSelection.CURRENT).reversed().stream()
            .filter(SecretState.Version::isReadable).limit(MAX_SOUGHT_VERSIONS)
            .map(version -> version.stored().sequence()).toList(),
        credentials.stored().rule().keys());
  }

  /** Collects the copies of one secret's credentials, within one time limit. */
  private final class Search {
    private final Call call;
    private final ReadView view;
    private final TenantPath source;
    private final Set<UnmanagedCopy> copies;
    private final ValueFingerprints fingerprints = new ValueFingerprints(store, splitter);
    private final Side sought;
    private final long deadline;

    Search(Call call, ReadView view, TenantPath source, LiveCredentials credentials, Set<UnmanagedCopy> copies) {
      this.call = call;
      this.view = view;
      this.source = source;
      this.copies = copies;
      this.sought = new Side(rotatedValues(fingerprints, credentials), Set.of());
      this.deadline = System.nanoTime() + TIME_LIMIT.toNanos();
    }

    /** Returns why the search of this tenant is incomplete; empty if it is not. */
    String run(String tenant) throws Failure {
      String root = tenant.isEmpty() ? "" : "tenants/" + tenant + "/";
      Optional<String> next = view.firstPath(root, root);
      while (next.isPresent()) {
        String path = next.get();
        if (copies.size() >= MAX_COPIES || System.nanoTime() - deadline > 0) {
          return STOPPED;
        }
        TenantPath at = TenantPath.parse(path);
        if (!at.tenant().equals(tenant)) {
          // The first name after that tenant's paths.
          next = view.firstPath(root, "tenants/" + at.tenant() + "0");
          continue;
        }
        SecretState other = secretAt(view, at);
        if (mayRead(call, path, other) && !at.path().startsWith(PendingPaths.FOLDER)) {
          fingerprints.of(other.version(VersionSelection.CURRENT, 0).orElseThrow().stored().sequence()).stream()
              .flatMap(values -> new ValueMatch(sought, new Side(values, Set.of()), true, false).keys(false).ofHolder()
                  .stream())
              .filter(key -> !source.fullPath().equals(other.managedKeys(path).get(key)))
              .forEach(key -> copies.add(new UnmanagedCopy(path, key)));
        }
        next = view.firstPath(root, path + "\0");
      }
      return call.principal().isAdministrator()
          && call.permissions().allows(Operation.SECRET_GET, root + "-", store.state())
              ? ""
              : "only the secrets that you may read were searched";
    }
  }
}
