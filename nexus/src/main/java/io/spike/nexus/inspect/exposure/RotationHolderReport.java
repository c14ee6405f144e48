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
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.tenant.Tenants;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.metadata.StoredRotation;
import io.spike.store.tenant.TenantPath;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BinaryOperator;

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
    return trail.run(call, (indexReader, view) -> {
      if (!call.permissions().allows(Operation.SECRET_METADATA, path, view.state())) {
        throw call.permissions().explainedDenial("this also needs the permission to read the secret's metadata");
      }
      TenantPath at = TenantPath.parse(path);
      int tenant = view.tenantNumber(at.tenant()).orElseThrow(Tenants::notFound);
      SecretState secret = metadata.latest().secret(tenant, at.path());
      StoredRotation rotation = secret.metadata().rotation().orElse(null);
      if (rotation == null || !rotation.hasOtherValidCredentials()) {
        return new RotationHoldersResponse(List.of(), false, null);
      }
      Map<String, SecretUseSummary> lastUses = new TreeMap<>();
      indexReader.usesOf(path).forEach(use -> lastUses.merge(use.identity(), use,
          BinaryOperator.maxBy(Comparator.comparingLong(RotationHolderReport::time))));
      AccessEvaluator access = rules.evaluator(call, view);
      List<RotationHoldersResponse.Holder> holders = lastUses.values().stream()
          .filter(use -> use.newestRecord().isRead() && version(use) != secret.currentVersionNumber()
              && rotation.mayStillWork(version(use)) && mayRead(access, use, path))
          .limit(MAX_HOLDERS)
          .map(use -> new RotationHoldersResponse.Holder(use.identity(), version(use), Clocks.instant(time(use))))
          .toList();
      AuditFilter reads = AuditFilter.SUCCESSFUL.inTenant(tenant).onPath(path).withOperation("secret")
          .since(rotation.rotatedAt());
      return new RotationHoldersResponse(holders, !trail.gapsInUses(reads, indexReader).isEmpty(), null);
    });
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
