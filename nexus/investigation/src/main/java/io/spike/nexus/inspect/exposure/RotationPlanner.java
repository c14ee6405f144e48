package io.spike.nexus.inspect.exposure;

import io.spike.api.IncidentItem;
import io.spike.api.RevocationImpactResponse;
import io.spike.api.RevocationImpactResponse.StalledKey;
import io.spike.api.Rotation;
import io.spike.api.RotationPlanRequest;
import io.spike.api.RotationPlanResponse;
import io.spike.api.RotationPlanStep;
import io.spike.api.RotationRule;
import io.spike.api.SecretUse;
import io.spike.api.secret.RevocationImpact;
import io.spike.api.text.Printable;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.AuditDetails;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.DerivedKeyGrants;
import io.spike.nexus.inspect.exposure.RotationDecision.Known;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretState;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Plans the rotations of exposed secrets. The caller carries them out with ordinary requests. Thread-safe. */
public record RotationPlanner(LogReader reader, MetadataReader metadata, UnmanagedCopyReport copies,
    DerivedKeyGrants grants) {

  /** Short, so that a revocation need not wait for the searches of later ones. */
  private static final Duration PAGE_TIME = Duration.ofMillis(500);

  public Result<RotationPlanResponse> plan(Call call, RotationPlanRequest request) throws Exception {
    if (call.mode().asOf() != null) {
      throw Failure.badRequest("rotations can be planned only for the present");
    }
    return reader.read(call, view -> new Page(call, view, request).build(request.after()));
  }

  private final class Page {

    private final Call call;
    private final ReadView view;
    private final TreeMap<String, List<Known>> exposed = new TreeMap<>();

    Page(Call call, ReadView view, RotationPlanRequest request) {
      this.call = call;
      this.view = view;
      // The other rows are items of incidents that are no secrets.
      request.uses().stream().filter(use -> use.incident().isEmpty() || use.version() != 0)
          .forEach(use -> add(use.path(), new Known(use.carried(), use.source() != null)));
      request.items().stream().filter(item -> item.state() == IncidentItem.State.EXPOSED).forEach(item -> {
        // An item that is hidden from the caller has no version, and names only its tenant.
        if (item.isSecret() && item.version() != 0) {
          add(item.name(), item.version(), item.keys());
        } else if (item.isCredential()) {
          // Once the version that the subject read is removed, only its credentials lead to some secrets.
          item.places().forEach(place -> add(place.path(), place.version(), List.of(place.key())));
        }
      });
    }

    private void add(String path, long version, List<String> keys) {
      add(path, new Known(keys.isEmpty() ? null : new SecretUse.Carried(version, keys.size(), keys, false), false));
    }

    private void add(String path, Known known) {
      exposed.computeIfAbsent(path, _ -> new ArrayList<>()).add(known);
    }

    RotationPlanResponse build(String after) throws Failure {
      long start = System.nanoTime();
      List<RotationPlanStep> steps = new ArrayList<>();
      for (String path : exposed.tailMap(after, false).keySet()) {
        if (!steps.isEmpty() && System.nanoTime() - start > PAGE_TIME.toNanos()) {
          return new RotationPlanResponse(steps, steps.getLast().path(), null);
        }
        steps.add(step(path));
      }
      return new RotationPlanResponse(steps, "", null);
    }

    private Optional<SecretState> find(String path) {
      if (SecretPaths.validationError(path) != null
          || !call.permissions().allows(Operation.SECRET_METADATA, path, view.state())) {
        return Optional.empty();
      }
      TenantPath at = TenantPath.parse(path);
      return view.tenantNumber(at.tenant()).map(tenant -> metadata.latest().secret(tenant, at.path()));
    }

    private RotationPlanStep step(String path) throws Failure {
      SecretState secret = find(path).orElse(null);
      if (secret == null) {
        return skip(path,
            "cannot read its rule: it is no secret, its tenant is unavailable, or you lack the permission",
            false);
      }
      recordRead(path);
      Rotation rotation = secret.rotation(path);
      if (rotation == null) {
        List<String> phrases = new ArrayList<>(List.of("it has no rule of its own"));
        secret.managedKeys(path).forEach((key, source) -> phrases
            .add((updates(source, path) ? "another secret's rotation updates " : "this plan does not update ") + key));
        return phrases.size() == 1
            ? skip(path, "the secret has no rotation rule", true)
            : skip(path, String.join("; ", phrases), false);
      }
      RotationDecision decision = RotationDecision.of(rotation, exposed.getOrDefault(path, List.of()));
      return decision.rotates() ? rotate(rotation, decision.detail()) : skip(path, decision.detail(), false);
    }

    /** A step reveals the rule and its copies, so the secret's tenant must see it as a read of the metadata. */
    private void recordRead(String path) throws Failure {
      Tenant tenant = view.tenantNumber(TenantPath.parse(path).tenant()).map(view.state().tenants()::get).orElse(null);
      if (tenant != null) {
        call.countAgainstRateLimit(tenant);
      }
      call.audit()
          .addNested(new AuditDetails.NestedAccess(call.permissions().forAccess(Operation.SECRET_METADATA, path),
              call.permissions().allowingRule(Operation.SECRET_METADATA, path, view.state()).orElse(""), path, null, 0,
              "",
              0));
    }

    private static RotationPlanStep skip(String path, String reason, boolean isUnmanaged) {
      return new RotationPlanStep(path, reason, null, isUnmanaged, null, List.of(), List.of());
    }

    private RotationPlanStep rotate(Rotation rotation, String detail) throws Failure {
      RevocationImpact impact = new RevocationImpact(copies.findImpact(call, view, rotation.path(), grants), rotation);
      List<StalledKey> keys = impact.takeovers();
      // With the template, because its author chose where applications send the password.
      List<String> takenOver = keys.stream()
          .map(key -> RevocationImpact.nameOf(key) + "=" + Printable.line(key.derivedKey().template())).toList();
      List<String> effects = impact.describe(true);
      List<String> phrases = new ArrayList<>(List.of(detail));
      takenOver.forEach(key -> phrases.add("take over the derived key " + key));
      effects.forEach(effect -> phrases.add("this " + effect));
      RotationRule rule = rotation.rule();
      return new RotationPlanStep(rotation.path(), String.join("; ", phrases), rule, false,
          keys.isEmpty()
              ? null
              : new RotationRule(rule.target(), rule.keys(), rule.userKey(), rule.length(), rule.everySeconds(),
                  rule.maxWaitSeconds(), null, keys.stream().map(StalledKey::derivedKey).toList()),
          takenOver, effects);
    }

    /** Whether the plan rotates {@code source}, and its derived keys in {@code path} follow. */
    private boolean updates(String source, String path) {
      List<Known> known = exposed.get(source);
      SecretState secret = find(source).orElse(null);
      Rotation rotation = secret == null ? null : secret.rotation(source);
      return known != null && secret != null && rotation != null && RotationDecision.of(rotation, known).rotates()
          && !new RevocationImpact(new RevocationImpactResponse(List.of(),
              grants.findStalled(call, view, source, secret), List.of(), "", null), rotation).hasObstacle(path);
    }
  }
}
