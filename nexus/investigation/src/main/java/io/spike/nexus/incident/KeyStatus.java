package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.secret.TransitPaths;
import io.spike.nexus.access.Operation;
import io.spike.store.CompromisedKeys;
import io.spike.store.TransitKeyCatalog;
import io.spike.store.cluster.Cluster;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.Tenant;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Describes the keys, backups and plaintext that the subject took. The cluster cannot take them back, so each needs a decision. */
record KeyStatus(ScanContext scan) {

  private static final String FORGERY = "; with a backup or disk, the root key reveals all secrets of that time and forges"
      + " tokens until 'spike operator rotate all' has run";

  Status ofRootKey(Item item) {
    String detail = scan.actorName(item) + " held the root key or a recovery shard";
    Cluster cluster = scan.store().state().requireCluster();
    CompromisedKeys compromised = scan.store().compromisedKeys();
    if (compromised.latestRecovery().filter(recovery -> scan.names().timeOf(recovery.sequence()) > item.finding.last())
        .isPresent() && !compromised.isRootKeyBeingReplaced(cluster) && compromised.tenants().isEmpty()) {
      return Status.of(State.UNKNOWN, "root key",
          detail + "; 'spike operator rotate all' has run since; confirm that " + scan.subjectName() + " never got "
              + "an earlier backup or disk, or that the secrets of that time are replaced",
          List.of(scan.resolveCommand(item)));
    }
    boolean isRotated = cluster.validRootEpochs().stream()
        .allMatch(epoch -> scan.names().timeOf(epoch.startSequence()) > item.finding.last());
    return isRotated
        ? Status.of(State.UNKNOWN, "root key",
            detail + ", which is rotated; confirm that " + scan.subjectName() + " never got an earlier backup or disk"
                + FORGERY,
            List.of(scan.resolveCommand(item)))
        : Status.exposed("root key", detail + FORGERY, "spike operator rotate all --isolated-at TIME --old-ca FILE");
  }

  Status ofBackup(Item item) {
    return Status.exposed("backup",
        scan.actorName(item) + " had a backup; confirm that " + scan.subjectName()
            + " cannot get enough recovery shards of that time" + FORGERY,
        scan.resolveCommand(item));
  }

  Status ofTenantShards(Item item) {
    String tenant = scan.names().tenantName(item.finding.tenant());
    Tenant record = Objects.requireNonNull(scan.store().state().tenants().get(item.finding.tenant()));
    String detail = scan.actorName(item) + " held shards of this tenant's key";
    return record.hasTenantHeldKey()
        && scan.names().timeOf(record.lifecycle().heldKeyShares().switchSequence()) <= item.finding.last()
            ? Status.exposed(tenant, detail + "; have the tenant's pilot create new ones",
                "spike tenant hold-key " + tenant)
            : Status.of(State.REPLACED, tenant, detail + ", which now open only earlier backups and disks", List.of());
  }

  /** Resolved with the last of the items that it led to. */
  Status ofExport(Item item) {
    String name = "tenants/" + scan.names().tenantName(item.finding.tenant()) + "/";
    String detail = scan.actorName(item) + " exported this tenant, with its secrets and keys";
    return scan.incident().items(Kind.SECRET, Kind.TRANSIT_KEY, Kind.CIPHER).stream()
        .allMatch(each -> each.isResolved() || !each.finding.origins().contains(item.finding.id()))
            ? Status.resolved(name, detail, scan.evidence("all that the export contained is resolved", 0))
            : Status.exposed(name, detail + "; resolve the items of those",
                "spike incident get " + scan.idInCommands());
  }

  Status ofTransitKey(Item item) {
    int tenant = item.finding.tenant();
    String key = RecordKind.TRANSIT_KEY.keyOf(scan.names().descriptor(item.finding.entries().first()).path())
        .orElseThrow();
    String name = (tenant == 0 ? "" : scan.names().tenantName(tenant) + "/") + TransitPaths.mountOf(key) + "keys/"
        + TransitPaths.keyOf(key);
    Set<String> operations = item.finding.operations();
    boolean isFromVault = operations.contains(Operation.TRANSIT_KEY_IMPORT.auditName());
    if (!isFromVault && !operations.contains(Operation.TENANT_EXPORT.auditName())
        && !operations.contains(Operation.TENANT_IMPORT.auditName())) {
      return Status.exposed(name,
          scan.actorName(item) + " used this key (" + uses(item) + "); replace the credentials and data keys that "
              + scan.subjectName()
              + " may have seen in plaintext, then confirm",
          scan.resolveCommand(item));
    }
    String detail = scan.subjectName() + " has this key from " + (isFromVault ? "Vault" : "a tenant export");
    TransitKeyCatalog.Summary current = scan.store().transitKeys().find(tenant, key).orElse(null);
    return current != null && (current.latestCreated() <= item.finding.last()
        || (isFromVault && current.isLatestImported()))
            ? Status.exposed(name, detail, "vault write -f " + name + "/rotate")
            : Status.of(State.UNKNOWN, name,
                detail + ", and can decrypt the ciphertexts of its old versions; rewrap them, then confirm",
                List.of(scan.resolveCommand(item)));
  }

  Status ofCipher(Item item) {
    String name = "cipher of " + scan.names().describeTenant(item.finding.tenant());
    if (item.finding.operations().contains(Operation.TENANT_EXPORT.auditName())) {
      return Status.exposed(name, scan.actorName(item) + " exported its keys; run 'spike operator rotate cipher' for "
          + "this tenant, replace the credentials in its blobs, then confirm", scan.resolveCommand(item));
    }
    return Status.exposed(name,
        scan.actorName(item) + " used the cipher ("
            + uses(item) + "); replace the credentials that " + scan.subjectName()
            + " may have seen in plaintext, then confirm",
        scan.resolveCommand(item));
  }

  private static String uses(Item item) {
    return item.finding.operations().stream().map(name -> name.substring(name.indexOf(' ') + 1))
        .collect(Collectors.joining(", "));
  }
}
