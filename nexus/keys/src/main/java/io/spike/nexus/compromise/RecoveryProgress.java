package io.spike.nexus.compromise;

import io.spike.api.CompromiseResponse;
import io.spike.api.cluster.ProblemCode;
import io.spike.nexus.backup.CompromiseMarkers;
import io.spike.nexus.backupservice.BackupTask;
import io.spike.nexus.cluster.NodeProblem;
import io.spike.nexus.cluster.RootKeyReport;
import io.spike.store.CompromisedKeys.Recovery;
import io.spike.store.EventStore;
import io.spike.store.cluster.Cluster;
import io.spike.store.metadata.RecordKind;
import io.spike.store.tenant.Tenant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says what is left of a recovery from a compromise, as this unsealed node sees it. Thread-safe. */
public record RecoveryProgress(EventStore store, BackupTask backups) {

  private static final int MAX_NAMES = 20;
  private static final String RESTORED = "this cluster was restored from before the keys were replaced at %s; replace "
      + "them again with 'spike operator rotate all --isolated-at TIME'. If no such recovery took place, delete the newest "
      + "keys-replaced- object at the backup target";

  /** For the status, which names no tenant. */
  public List<NodeProblem> problems() {
    List<String> steps = new ArrayList<>(describeRevivedKeys().stream().toList());
    // Missing backups have problems of their own.
    steps.addAll(remainingRotations(store.compromisedKeys().tenants()));
    return steps.stream().map(step -> new NodeProblem(ProblemCode.KEYS_COMPROMISED, step)).toList();
  }

  CompromiseResponse describe() {
    Recovery recovery = store.compromisedKeys().latestRecovery().orElse(null);
    Optional<String> revived = describeRevivedKeys();
    if (recovery == null || revived.isPresent()) {
      return new CompromiseResponse(null, List.of(), revived.stream().toList(), List.of(), null);
    }
    List<Tenant> tenants = store.compromisedKeys().tenants();
    List<String> remaining = remainingRotations(tenants.stream().filter(this::isLoaded).toList());
    if (remaining.isEmpty() && backups.lacksBackupAfter(recovery)) {
      remaining = List.of("waiting for a verified backup under the new root key");
    }
    List<String> blocked = names(tenants.stream().filter(tenant -> !isLoaded(tenant)))
        .map(names -> "unseal these tenants, so that the cluster can replace their keys: " + names).stream().toList();
    return new CompromiseResponse(recovery.time(), remaining, blocked,
        remaining.isEmpty() ? manualSteps(recovery) : List.of(), null);
  }

  private Optional<String> describeRevivedKeys() {
    return backups.markedRecovery()
        .filter(time -> CompromiseMarkers.isLater(time, store.compromisedKeys().latestRecovery()))
        .map(time -> RESTORED.formatted(time.truncatedTo(ChronoUnit.SECONDS)));
  }

  private List<String> remainingRotations(List<Tenant> tenants) {
    List<String> steps = new ArrayList<>();
    Cluster cluster = store.state().requireCluster();
    if (store.compromisedKeys().isRootKeyBeingReplaced(cluster)) {
      steps.add(
          "replacing the root key: " + RootKeyReport.describeRotation(cluster, store.metadata().hasReadyHolders()));
    }
    if (!tenants.isEmpty()) {
      long busy = tenants.stream().filter(Tenant::isReencrypting).count();
      steps.add("tenants that still have old keys: " + tenants.size()
          + (busy == 0 ? "" : ", of which " + busy + " must first finish an earlier key rotation"));
    }
    return steps;
  }

  private List<String> manualSteps(Recovery recovery) {
    List<String> steps = new ArrayList<>();
    steps.add("Remove the access that the attacker may have added. Review all policies, issuers and roles ('spike "
        + "config export'), and replace the AppRole secret IDs. A compromised node can write under any actor's name.");
    steps.add("Then end the tokens that this access may have obtained meanwhile: run 'spike auth revoke-tokens' for "
        + "each such role, or repeat this command with --again.");
    steps.add("Then replace every stored credential, including the issuers' client secrets. The attacker has all "
        + "earlier values, and can decrypt all earlier ciphertexts.");
    List<Tenant> tenants = store.state().tenants().values().stream()
        .filter(tenant -> tenant.state() != Tenant.State.ERASED && tenant.firstSequence() < recovery.sequence())
        .toList();
    names(tenants.stream().filter(this::mayHaveTransitKeys))
        .ifPresent(names -> steps.add("Rotate each transit key, and "
            + "rewrap its ciphertexts. Until then, the attacker can also decrypt new ones. Tenants: " + names + "."));
    names(tenants.stream().filter(
        tenant -> tenant.hasTenantHeldKey()
            && tenant.lifecycle().heldKeyShares().switchSequence() < recovery.sequence()))
        .ifPresent(names -> steps
            .add("Have the pilots replace their tenant-held keys with 'spike tenant hold-key'. Tenants: " + names
                + "."));
    steps
        .add("Replace what the machines held, if you have not: the credentials of the backup target and the audit "
            + "archive, the token listener's certificate, any key that signs JWT-SVIDs, and the Keepers' sealer keys. After "
            + "replacing either of the last two, repeat this command with --again.");
    if (backups.catalog().isEmpty()) {
      steps.add("Save a backup with 'spike operator backup save'. Restoring an earlier file brings the old keys back.");
    }
    steps.add(
        "Keep the output of 'spike audit checkpoint' outside the cluster, and compare any restored cluster with it. "
            + "The log's signing key stays, so the attacker can sign a forged backup.");
    return steps;
  }

  private boolean isLoaded(Tenant tenant) {
    return store.keys().isTenantLoaded(tenant.number());
  }

  private boolean mayHaveTransitKeys(Tenant tenant) {
    return !isLoaded(tenant) || store.metadata().read(tenant.number(), RecordKind.TRANSIT_KEY_NAMES, "").value()
        .filter(names -> !names.isEmpty()).isPresent();
  }

  private Optional<String> names(Stream<Tenant> tenants) {
    List<String> names = tenants
        .map(tenant -> tenant.number() == 0 ? "the system tenant" : store.tenants().name(tenant.number()).orElseThrow())
        .sorted().toList();
    return names.stream().limit(MAX_NAMES).reduce((list, name) -> list + ", " + name)
        .map(list -> names.size() > MAX_NAMES ? list + " and " + (names.size() - MAX_NAMES) + " more" : list);
  }
}
