package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Accepts or rejects tenant commands when they are applied; key rotations go to {@link TenantKeyDecider}. Pure, and
 * needs no key: a wrapped key's owner is not encrypted.
 */
public final class TenantDecider {

  /** The keys of a new tenant, in order. */
  public static final List<WrappedKey.Type> FIRST_KEYS = List.of(WrappedKey.Type.TENANT, WrappedKey.Type.CIPHER,
      WrappedKey.Type.NAME);

  private TenantDecider() {}

  static Decision decide(TenantCommand command, LogView log) {
    return switch (command) {
      case TenantEvent.TenantCreated c -> create(c, log);
      case TenantCommand.RotateTenantKey c ->
        decideNewKey(log, c.tenant(),
            tenant -> TenantKeyDecider.rotate(tenant, Cluster.of(log).rootEpoch(), log.keys()));
      case TenantCommand.RotateCipherKey c ->
        decideNewKey(log, c.tenant(),
            tenant -> TenantKeyDecider.rotateCipher(tenant, Cluster.of(log).rootEpoch(), log.keys()));
      case TenantEvent.CipherKeyImported c ->
        decideNewKey(log, c.tenant(), tenant -> matchesTenantWrapping(tenant, log.keys())
            ? importCipherKey(Cluster.of(log), c, log.keys())
            : Decision.refuse(new Refusal.StaleEpoch()));
      case TenantCommand.MoveKeys c ->
        decideNewKey(log, c.event().tenant(), tenant -> TenantHeldKeyDecider.decide(tenant, c, log));
      // Cluster administrators belong to the system tenant, so nobody could lift its suspension.
      case TenantEvent.TenantChanged c -> decideForExisting(log, c.tenant(),
          tenant -> tenant.number() == 0 && !isRecordingChange(c, log)
              ? Decision.refuse(new Refusal.Malformed())
              : Decision.accept(c));
      case TenantEvent.TenantErased c ->
        decideForExisting(log, c.tenant(), tenant -> Decision.accept(c, tenant.number() != 0));
      case TenantEvent.ErasureStep c -> findTenant(log, c.tenant()).map(tenant -> tenant.state() == Tenant.State.ERASED
          ? ErasureDecider.decide(tenant, c, log)
          : Decision.refuse(new Refusal.Malformed())).orElse(Decision.refuse(new Refusal.TenantUnknown()));
      case TenantCommand.Reencrypt c ->
        decideForExisting(log, c.tenant(), tenant -> TenantKeyDecider.reencrypt(tenant, c, log));
      case TenantEvent.TenantKeyRetired c ->
        decideForExisting(log, c.tenant(), tenant -> TenantKeyDecider.retire(tenant, c, log));
    };
  }

  private static boolean isRecordingChange(TenantEvent.TenantChanged change, LogView log) {
    return Cluster.of(log).featureLevel() >= FeatureLevel.COUNTED_REPEATS
        && change.changes().values().keySet().equals(Set.of(TenantSetting.RECORDING));
  }

  private static Decision create(TenantEvent.TenantCreated event, LogView log) {
    Refusal notReady = checkReady(log);
    if (notReady != null) {
      return Decision.refuse(notReady);
    }
    return log.head() == null
        ? create(Cluster.of(log), event, log.keys())
        : Decision.refuse(new Refusal.TenantNameTaken());
  }

  /** Decides by {@code rule} whether to accept a tenant's key, wrapped by the current root key. */
  private static Decision decideNewKey(LogView log, int number, Function<Tenant, Decision> rule) {
    Refusal notReady = checkReady(log);
    return notReady == null ? decideForExisting(log, number, rule) : Decision.refuse(notReady);
  }

  private static @Nullable Refusal checkReady(LogView log) {
    if (log.tenant() != 0) {
      return new Refusal.Malformed();
    }
    return log.rootEpoch() == Cluster.of(log).rootEpoch() ? null : new Refusal.StaleEpoch();
  }

  private static Optional<Tenant> findTenant(LogView log, int number) {
    return Optional.ofNullable(log.head()).map(Tenant::decode).filter(tenant -> tenant.number() == number);
  }

  /** Applies {@code rule} to the tenant whose record the command targets, if that is the tenant that it names. */
  private static Decision decideForExisting(LogView log, int number, Function<Tenant, Decision> rule) {
    return findTenant(log, number)
        .map(tenant -> tenant.state() == Tenant.State.ERASED
            ? Decision.refuse(new Refusal.TenantErased())
            : rule.apply(tenant))
        .orElse(Decision.refuse(new Refusal.TenantUnknown()));
  }

  /** Creates a tenant whose name is not taken, with these initial keys. */
  private static Decision create(Cluster cluster, TenantEvent.TenantCreated event, List<WrappedKey> keys) {
    int largest = cluster.largestTenant();
    boolean strict = cluster.featureLevel() >= FeatureLevel.STRICT_VALIDATION;
    if (strict ? event.number() != largest + 1 : event.number() <= largest) {
      return Decision.refuse(new Refusal.TenantNumberTaken());
    }
    boolean validKeys = keys.size() == FIRST_KEYS.size();
    for (int i = 0; validKeys && i < keys.size(); i++) {
      WrappedKey.Type type = FIRST_KEYS.get(i);
      validKeys = isKey(keys.get(i), type, event.number(),
          type == WrappedKey.Type.NAME ? 0 : TenantMutation.FIRST_EPOCH,
          cluster);
    }
    return validKeys || !strict
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /** Lets the cipher of a tenant decrypt with one more key. */
  private static Decision importCipherKey(Cluster cluster, TenantEvent.CipherKeyImported event, List<WrappedKey> keys) {
    boolean validKeys = keys.size() == 1
        && isKey(keys.getFirst(), WrappedKey.Type.IMPORTED_CIPHER, event.tenant(), 0, cluster);
    return validKeys || cluster.featureLevel() < FeatureLevel.STRICT_VALIDATION
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /**
   * Whether new keys are wrapped by a tenant-held key exactly if the tenant's other keys are. The entry kinds that can
   * make this fail are of level 3, like such keys.
   */
  static boolean matchesTenantWrapping(Tenant tenant, List<WrappedKey> keys) {
    return tenant.lifecycle().heldKeyShares().switchSequence() == 0
        || keys.stream().allMatch(key -> key.needsTenantHeldKey() == tenant.hasTenantHeldKey());
  }

  private static boolean isKey(WrappedKey key, WrappedKey.Type type, int tenant, int epoch, Cluster cluster) {
    return key.type() == type && key.tenant() == tenant && key.keyEpoch() == epoch
        && key.rootEpoch() == cluster.rootEpoch();
  }
}
