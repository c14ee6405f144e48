package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.List;
import java.util.Optional;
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
        takeKey(log, c.tenant(), tenant -> TenantKeyDecider.rotate(tenant, Cluster.of(log).rootEpoch(), log.keys()));
      case TenantCommand.RotateCipherKey c ->
        takeKey(log, c.tenant(),
            tenant -> TenantKeyDecider.rotateCipher(tenant, Cluster.of(log).rootEpoch(), log.keys()));
      case TenantEvent.CipherKeyImported c ->
        takeKey(log, c.tenant(), tenant -> isWrappedAsOthers(tenant, log.keys())
            ? importCipherKey(Cluster.of(log), c, log.keys())
            : Decision.refuse(new Refusal.StaleEpoch()));
      case TenantCommand.MoveKeys c ->
        takeKey(log, c.moved().tenant(), tenant -> HoldersDecider.decide(tenant, c, log));
      // Cluster administrators belong to the system tenant, so nobody could lift its suspension.
      case TenantEvent.TenantChanged c -> known(log, c.tenant(), tenant -> tenant.number() == 0
          ? Decision.refuse(new Refusal.Malformed())
          : Decision.accept(c));
      case TenantEvent.TenantErased c -> known(log, c.tenant(), tenant -> Decision.accept(c, tenant.number() != 0));
      case TenantEvent.OfErased c -> record(log, c.tenant()).map(tenant -> tenant.state() == Tenant.State.ERASED
          ? ErasureDecider.decide(tenant, c, log)
          : Decision.refuse(new Refusal.Malformed())).orElse(Decision.refuse(new Refusal.TenantUnknown()));
      case TenantCommand.Reencrypt c ->
        known(log, c.tenant(), tenant -> TenantKeyDecider.reencrypt(tenant, c, log));
      case TenantEvent.TenantKeyRetired c -> known(log, c.tenant(), tenant -> TenantKeyDecider.retire(tenant, c, log));
    };
  }

  private static Decision create(TenantEvent.TenantCreated event, LogView log) {
    Refusal notReady = notReady(log);
    if (notReady != null) {
      return Decision.refuse(notReady);
    }
    return log.head() == null
        ? create(Cluster.of(log), event, log.keys())
        : Decision.refuse(new Refusal.TenantNameTaken());
  }

  /** Decides by {@code rule} whether to accept a tenant's key, wrapped by the current root key. */
  private static Decision takeKey(LogView log, int number, Function<Tenant, Decision> rule) {
    Refusal notReady = notReady(log);
    return notReady == null ? known(log, number, rule) : Decision.refuse(notReady);
  }

  private static @Nullable Refusal notReady(LogView log) {
    if (log.tenant() != 0) {
      return new Refusal.Malformed();
    }
    return log.rootEpoch() == Cluster.of(log).rootEpoch() ? null : new Refusal.StaleEpoch();
  }

  private static Optional<Tenant> record(LogView log, int number) {
    return Optional.ofNullable(log.head()).map(Tenant::decode).filter(tenant -> tenant.number() == number);
  }

  /** Applies {@code rule} to the tenant whose record the command targets, if that is the tenant that it names. */
  private static Decision known(LogView log, int number, Function<Tenant, Decision> rule) {
    return record(log, number)
        .map(tenant -> tenant.state() == Tenant.State.ERASED
            ? Decision.refuse(new Refusal.TenantErased())
            : rule.apply(tenant))
        .orElse(Decision.refuse(new Refusal.TenantUnknown()));
  }

  /** Creates a tenant whose name is not taken, with these initial keys. */
  private static Decision create(Cluster cluster, TenantEvent.TenantCreated event, List<WrappedKey> keys) {
    int largest = cluster.largestTenant();
    boolean strict = cluster.featureLevel() >= FeatureLevel.OWN_KEYS;
    if (strict ? event.number() != largest + 1 : event.number() <= largest) {
      return Decision.refuse(new Refusal.TenantNumberTaken());
    }
    boolean own = keys.size() == FIRST_KEYS.size();
    for (int i = 0; own && i < keys.size(); i++) {
      WrappedKey.Type type = FIRST_KEYS.get(i);
      own = isKey(keys.get(i), type, event.number(), type == WrappedKey.Type.NAME ? 0 : TenantMutation.FIRST_EPOCH,
          cluster);
    }
    return own || !strict
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /** Lets the cipher of a tenant decrypt with one more key. */
  private static Decision importCipherKey(Cluster cluster, TenantEvent.CipherKeyImported event, List<WrappedKey> keys) {
    boolean own = keys.size() == 1
        && isKey(keys.getFirst(), WrappedKey.Type.IMPORTED_CIPHER, event.tenant(), 0, cluster);
    return own || cluster.featureLevel() < FeatureLevel.OWN_KEYS
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /**
   * Whether new keys are wrapped by a tenant-held key exactly if the tenant's other keys are. The entry kinds that can
   * make this fail are of level 3, like such keys.
   */
  static boolean isWrappedAsOthers(Tenant tenant, List<WrappedKey> keys) {
    return tenant.lifecycle().holders().since() == 0 || keys.stream().allMatch(key -> key.isHeld() == tenant.isHeld());
  }

  private static boolean isKey(WrappedKey key, WrappedKey.Type type, int tenant, int epoch, Cluster cluster) {
    return key.type() == type && key.tenant() == tenant && key.keyEpoch() == epoch
        && key.rootEpoch() == cluster.rootEpoch();
  }
}
