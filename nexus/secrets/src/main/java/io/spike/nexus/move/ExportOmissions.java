package io.spike.nexus.move;

import io.spike.api.Mount;
import io.spike.api.MountType;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.store.metadata.MountTable;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantSetting;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Lists what a tenant's export to another cluster does not contain, each with advice for the operator. */
final class ExportOmissions {

  static final Loss TENANT_HELD_KEY_LOSS = new Loss("tenant-held key",
      "only the new cluster's root key protects the tenant until its pilot runs 'spike tenant hold-key' there");

  static final String CONFIG_COMMANDS = "'spike config export --tenant TENANT' and 'spike config apply'";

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
  static List<Loss> of(Tenant tenant, long logTime, boolean hasBlockedIds, List<String> blockingIssuers,
      boolean hasIssuers, boolean hasIncidents,
      MountTable mounts,
      boolean lacksHistory,
      boolean withoutHistory) {
    List<Loss> losses = new ArrayList<>();
    if (tenant.hasTenantHeldKey()) {
      losses.add(TENANT_HELD_KEY_LOSS);
    }
    if (tenant.settings().isEnabled(TenantSetting.SUSPENDED)) {
      losses.add(new Loss("suspension", "the imported tenant is active"));
    }
    if (tenant.settings().get(TenantSetting.GRANTED_UNTIL) > logTime) {
      losses.add(new Loss("break-glass access", "it applies to this cluster only"));
    }
    if (hasBlockedIds) {
      losses.add(new Loss("blocked SPIFFE IDs",
          "if the new cluster trusts the same CA, have a superuser block there what 'spike auth blocked-ids' lists here"));
    }
    blockingIssuers.forEach(name -> losses.add(new Loss("blocks of the system issuer " + name,
        "blocked people can log in at the tenant's issuers in the new cluster; first have a superuser block there what"
            + " 'spike auth issuer get " + name + "' lists here")));
    if (withoutHistory) {
      losses.add(new Loss("audit history",
          "it was left out on request; erasing the tenant from this cluster makes it unreadable"));
    }
    if (lacksHistory) {
      losses.add(new Loss("older reads and denials", "audit retention or the size limit removed them from the log, so "
          + "verify the history with 'spike audit verify --removed'"));
    }
    RecordKind.ALL.forEach(kind -> losses.addAll(omissionsOf(kind, hasIssuers, hasIncidents, mounts)));
    if (hasIssuers) {
      losses.add(new Loss("issuers",
          "copy them with " + CONFIG_COMMANDS));
    }
    losses.add(new Loss("rotation debt", "the new cluster does not know who read a secret here; run "
        + "'spike audit rotation-debt' before you erase the tenant from this cluster, and rotate what it lists"));
    losses
        .add(new Loss("system policies", "apply the system policies that cover the tenant's paths in the new cluster"));
    return losses;
  }

  private static Loss omissionOf(Mount alias) {
    return new Loss("mount alias " + alias.path(),
        "copy it with " + CONFIG_COMMANDS + ", or create it in the new cluster with 'spike mount put --tenant TENANT"
            + (alias.type() == MountType.KV2 ? "'" : " --type " + alias.type().wire() + "'")
            + (alias.type() == MountType.TRANSIT
                ? "; its keys are exported"
                : ", for the folder " + (alias.folder().isEmpty() ? "/" : alias.folder())));
  }

  /** Without a default branch, so that a new kind does not compile until it is exported or declared here. */
  static List<Loss> omissionsOf(RecordKind<?> kind, boolean hasIssuers, boolean hasIncidents, MountTable mounts) {
    Function<String, List<Loss>> ofIssuers = advice -> hasIssuers ? List.of(new Loss(kind.label(), advice)) : List.of();
    return switch (kind) {
      // TenantExport writes these. The destination builds its own list of keys.
      case RecordKind.SecretMetadata _,RecordKind.TenantDefaults _,RecordKind.TransitKeys _,RecordKind.TransitKeyNames _ ->
        List.of();
      // These mean nothing in another cluster.
      case RecordKind.SecretIdCreator _,RecordKind.NewestLogin _,RecordKind.RotationTest _,RecordKind.AcknowledgedGaps _,RecordKind.ImportReceipts _,RecordKind.Pruning _,RecordKind.ShardHolders _ ->
        List.of();
      // They belong to the cluster, and are declared only if there are any.
      case RecordKind.IdBlocks _ -> List.of();
      // ManualItems lets the import compare the next two.
      case RecordKind.Mounts _ -> mounts.aliases().values().stream().map(ExportOmissions::omissionOf).toList();
      case RecordKind.SecretIds _ -> ofIssuers.apply("give each AppRole client a new one from the new cluster");
      case RecordKind.Incident _ -> hasIncidents
          ? List.of(new Loss("incidents",
              "close the open ones, and save their reports with 'spike incident report', before you erase the tenant"))
          : List.of();
      case RecordKind.Token _ -> List.of(new Loss("tokens", "clients must log in to the new cluster"));
      // No token of this cluster works there.
      case RecordKind.IdCutoff _,RecordKind.LoginCutoff _ -> List.of();
      case RecordKind.JwtCutoff _ -> ofIssuers.apply("the new cluster accepts the JWTs that 'spike auth revoke-tokens"
          + " --refuse-earlier-jwts' refused; repeat it there for the logins in 'spike audit query --prefix jwt-cutoffs/'");
      case RecordKind.LoginRoles _ ->
        ofIssuers.apply("the new cluster learns that a person lacks a role's group at their first login");
      case RecordKind.Groups _ -> ofIssuers.apply("the new cluster records a person's groups at their first login");
      case RecordKind.AccountSubjects _ ->
        ofIssuers.apply("the new cluster does not know a person's earlier addresses");
      case RecordKind.SubjectAccounts _ -> ofIssuers
          .apply("in the new cluster, a block covers only its own address unless that person has logged in there");
    };
  }
}
