package io.spike.nexus.inspect.exposure;

import io.spike.api.RotationHoldersResponse;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.AccessEvaluator;
import io.spike.nexus.inspect.access.AccessRequest;
import io.spike.nexus.inspect.access.AccessRules;
import io.spike.nexus.inspect.access.KnownIdentities;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.LiveCredentials;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.IndexReader;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.StoredLoginTest;
import io.spike.store.secret.Secret;
import io.spike.store.secret.VersionEntries;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.LongPredicate;

/** Finds the identities that the next rotation would cut off: their last use was a read of the previous credential. */
public final class RotationHolderReport {

  private static final int MAX_HOLDERS = 100;

  private final AuditTrail trail;
  private final AccessRules rules;
  private final MetadataReader metadata;

  public RotationHolderReport(AuditTrail trail, AccessRules rules, MetadataReader metadata) {
    this.trail = trail;
    this.rules = rules;
    this.metadata = metadata;
  }

  public Result<RotationHoldersResponse> find(Call call, String path) throws Exception {
    AuditTrail.Query<SecretState> lookup = (_, view) -> {
      if (!call.permissions().allows(Operation.SECRET_METADATA, path, view.state())) {
        throw call.permissions().explainedDenial("this also needs the permission to read the secret's metadata");
      }
      TenantPath at = TenantPath.parse(path);
      return metadata.latest().secret(view.tenantNumber(at.tenant()).orElseThrow(Tenants::notFound), at.path());
    };
    AuditTrail.Query<RotationHoldersResponse> query = (indexReader, view) -> {
      SecretState secret = lookup.execute(indexReader, view);
      TenantPath at = TenantPath.parse(path);
      int tenant = view.tenantNumber(at.tenant()).orElseThrow(Tenants::notFound);
      if (!secret.hasUnsettledRotation()) {
        return new RotationHoldersResponse(List.of(), false, null);
      }
      LiveCredentials credentials = secret.credentials().orElseThrow();
      AccessEvaluator access = rules.evaluator(call, view);
      // The controller reads previous versions to test them.
      String controller = secret.related().loginTest(at.path()).map(StoredLoginTest::tester).orElse("");
      List<RotationHoldersResponse.Holder> holders = new ArrayList<>();
      boolean isIncomplete = false;
      for (Map.Entry<String, LongPredicate> each : previousVersions(at, credentials).entrySet()) {
        String read = each.getKey();
        if (!call.permissions().allows(Operation.ROTATION_HOLDERS, read, view.state())) {
          isIncomplete = true;
          continue;
        }
        lastUses(indexReader, read).stream()
            .filter(use -> use.newestRecord().isRead() && !use.identity().equals(controller)
                && each.getValue().test(version(use)) && mayRead(access, use, read))
            .limit(MAX_HOLDERS - holders.size())
            .forEach(use -> holders.add(new RotationHoldersResponse.Holder(use.identity(), version(use),
                Clocks.instant(time(use)), read.equals(path) ? "" : read, Clocks.instantOrNull(use.keptUntil()))));
        isIncomplete |= !trail.gapsInUses(AuditFilter.SUCCESSFUL.inTenant(tenant).onPath(read).withOperation("secret")
            .since(credentials.stored().rotatedAt()), indexReader).isEmpty();
      }
      return new RotationHoldersResponse(holders, isIncomplete, null);
    };
    Result<RotationHoldersResponse> known = trail.run(call, query);
    if (!known.value().holders().isEmpty() || !trail.run(call, lookup).value().hasUnsettledRotation()) {
      // A waiting controller asks again and again, which must not end all counts each time.
      return known;
    }
    // Each reader's first read is an ordinary record, so a node that is down does not hold up the rotation.
    var _ = trail.commitOpenCounts(call.deadline());
    return trail.run(call, query);
  }

  /** By full path, for the rule's secret and those with derived keys. */
  private Map<String, LongPredicate> previousVersions(TenantPath source, LiveCredentials credentials) {
    Map<String, LongPredicate> byPath = new LinkedHashMap<>();
    byPath.put(source.fullPath(), credentials::isPrevious);
    for (String path : credentials.stored().rule().derivedPaths()) {
      SecretState derived = credentials.secret().related().secret(path);
      Secret stored = derived.stored();
      if (stored != null) {
        byPath.put(new TenantPath(source.tenant(), path).fullPath(),
            version -> version != derived.fallbackVersionNumber()
                && VersionEntries.of(stored, Set.of(version), rules.store().log()::requireEntry).values().stream()
                    .anyMatch(
                        entry -> credentials.wasPreviousCurrentAt(stored.version(version).map(Secret.Version::created)
                            .orElseGet(() -> rules.store().log().latestTimeOf(entry)))));
      }
    }
    return byPath;
  }

  private static Collection<SecretUseSummary> lastUses(IndexReader indexReader, String path) {
    Map<String, SecretUseSummary> byIdentity = new TreeMap<>();
    indexReader.usesOf(path).forEach(use -> byIdentity.merge(use.identity(), use,
        BinaryOperator.maxBy(Comparator.comparingLong(RotationHolderReport::time))));
    return byIdentity.values();
  }

  /** No rotation should wait for an identity that cannot fetch the new version. */
  private boolean mayRead(AccessEvaluator access, SecretUseSummary use, String path) {
    String login = use.byPresenter() ? "" : use.newestRecord().access().login();
    return KnownIdentities.parseId(use.identity())
        .map(id -> rules.callers().ofRecord(id, login, rules.store().state().sequence()))
        .filter(caller -> caller.canAuthenticate()
            && access.decide(caller.principal(), AccessRequest.read(path)).isGranted())
        .isPresent();
  }

  private static long time(SecretUseSummary use) {
    return use.newestRecord().access().lastTime();
  }

  private static long version(SecretUseSummary use) {
    return use.newestRecord().access().version();
  }
}
