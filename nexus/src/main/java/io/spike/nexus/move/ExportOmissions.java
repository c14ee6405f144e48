package io.spike.nexus.move;

import io.spike.nexus.move.TenantImport.Loss;
import io.spike.store.metadata.MountTable;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.List;

/** Lists what a tenant's export to another cluster does not contain, each with advice for the operator. */
final class ExportOmissions {

  static final Loss TENANT_HELD_KEY_LOSS = new Loss("tenant-held key",
      "only the new cluster's root key protects the tenant until its pilot runs 'spike tenant hold-key' there");

  private ExportOmissions() {}

  /** Without a default branch, so that a new setting does not compile until it is decided here. */
  static boolean isExported(TenantSetting setting) {
    return switch (setting) {
      case CLOSED_TO_OPERATOR, MAX_SECRETS, MAX_VERSIONS, MAX_BYTES, MAX_POLICIES, MAX_VALUE_BYTES, MAX_REQUESTS,
          MAX_STORED_BYTES, RECORDING ->
        true;
      case SUSPENDED, SEALED, GRANTED_UNTIL -> false;
    };
  }

  /** @param logTime nanoseconds since 1970 */
  static List<Loss> of(Tenant tenant, long logTime, boolean hasIssuers, MountTable mounts, boolean lacksHistory) {
    List<Loss> losses = new ArrayList<>();
    if (tenant.hasTenantHeldKey()) {
      losses.add(TENANT_HELD_KEY_LOSS);
    }
    if (tenant.settings().isEnabled(TenantSetting.SUSPENDED)) {
      losses.add(new Loss("suspension", "the imported tenant is active"));
    }
    if (tenant.settings().get(TenantSetting.GRANTED_UNTIL) > logTime) {
      losses.add(new Loss("break-glass grant", "it applies to this cluster only"));
    }
    if (lacksHistory) {
      losses.add(new Loss("older reads and denials", "audit retention or the size limit removed them from the log, so "
          + "verify the history with 'spike audit verify --removed'"));
    }
    mounts.folders().forEach((path, folder) -> losses.add(new Loss("mount alias " + path,
        "create it in the new cluster with 'spike mount put', for the folder " + (folder.isEmpty() ? "/" : folder))));
    losses
        .add(new Loss("cipher keys",
            "decrypt data encrypted with 'spike cipher encrypt' before you erase the tenant from this cluster"));
    if (hasIssuers) {
      losses.add(new Loss("issuers",
          "copy them with 'spike auth issuer get' and 'spike auth issuer apply', and create new AppRole secret IDs"));
    }
    losses.add(new Loss("rotation debt", "the new cluster does not know who read a secret here; run "
        + "'spike audit rotation-debt' before you erase the tenant from this cluster, and rotate what it lists"));
    losses.add(new Loss("tokens", "clients must log in to the new cluster"));
    losses
        .add(new Loss("system policies", "apply the system policies that cover the tenant's paths in the new cluster"));
    return losses;
  }
}
