package io.spike.store.tenant;

import io.spike.store.cluster.Cluster;
import io.spike.store.crypto.Payload;
import io.spike.store.crypto.WrappedKey;
import io.spike.store.entry.Entry;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadInfo;
import io.spike.store.entry.PayloadKey;
import io.spike.store.entry.PayloadType;
import io.spike.store.proposal.Decision;
import io.spike.store.proposal.LogView;
import io.spike.store.proposal.Refusal;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Accepts or rejects the steps of a tenant key rotation (new key, re-encryption, removal of the old key) when they are
 * applied. Pure, and needs no key: each payload has its key epoch as an unencrypted prefix.
 *
 * <p>Payloads of older epochs are all in entries before the one that introduced the current key, since no other epoch
 * is accepted after it. They are re-encrypted in entry order, and none may be skipped.
 */
public final class TenantKeyDecider {

  /** Maximum entries that one step may span, including other tenants'. */
  public static final int MAX_ENTRIES = 2000;

  private TenantKeyDecider() {}

  /** Makes a new tenant key current, once all payloads use the previous one. */
  static Decision rotate(Tenant tenant, int rootEpoch, List<WrappedKey> keys) {
    int epoch = tenant.keyEpoch() + 1;
    return tenant.isReencrypting()
        ? Decision.refuse(new Refusal.NothingNew())
        : acceptNextKey(new TenantEvent.TenantKeyRotated(tenant.number(), epoch), keys, WrappedKey.Type.TENANT, tenant,
            epoch,
            rootEpoch);
  }

  /** Makes a new cipher key current. Older keys are all kept, since clients hold their ciphertexts. */
  static Decision rotateCipher(Tenant tenant, int rootEpoch, List<WrappedKey> keys) {
    int epoch = tenant.cipherEpoch() + 1;
    return acceptNextKey(new TenantEvent.CipherKeyRotated(tenant.number(), epoch), keys, WrappedKey.Type.CIPHER, tenant,
        epoch,
        rootEpoch);
  }

  /**
   * Accepts if {@code keys} is exactly the requested key; a different epoch means that another rotation won the race.
   */
  private static Decision acceptNextKey(TenantEvent rotated, List<WrappedKey> keys, WrappedKey.Type type, Tenant tenant,
      int epoch,
      int rootEpoch) {
    if (keys.size() != 1) {
      return Decision.refuse(new Refusal.Malformed());
    }
    WrappedKey key = keys.getFirst();
    if (key.keyEpoch() != epoch) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    if (!TenantDecider.matchesTenantWrapping(tenant, keys)) {
      return Decision.refuse(new Refusal.StaleEpoch());
    }
    return key.type() == type && key.tenant() == tenant.number() && key.rootEpoch() == rootEpoch
        ? Decision.accept(rotated)
        : Decision.refuse(new Refusal.Malformed());
  }

  /** Accepts re-encrypted payloads, which must be all of the tenant's up to some entry. */
  static Decision reencrypt(Tenant tenant, TenantCommand.Reencrypt command, LogView log) {
    if (!tenant.isReencrypting() || command.epoch() != tenant.keyEpoch()
        || command.upTo() <= tenant.reencryptedUpTo()) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    List<Entry> entries = log.entries(tenant.reencryptedUpTo() + 1, command.upTo(), MAX_ENTRIES + 1);
    if (command.upTo() > tenant.rotationSequence() || entries.size() > MAX_ENTRIES) {
      return Decision.refuse(new Refusal.Malformed());
    }
    List<PayloadKey> expected = new ArrayList<>();
    List<Integer> sizes = new ArrayList<>();
    for (Entry entry : entries) {
      Header header = entry.header();
      if (header.tenant() != tenant.number()) {
        continue;
      }
      for (PayloadInfo info : header.payloads()) {
        PayloadKey payload = new PayloadKey(header.sequence(), info.type());
        if (isEncrypted(info.type())
            && log.payload(payload).filter(stored -> Payload.epoch(stored) != command.epoch()).isPresent()) {
          expected.add(payload);
          sizes.add(info.size());
        }
      }
    }
    List<PayloadKey> proposed = command.payloads().stream().map(TenantCommand.Reencrypt.Replacement::payload).toList();
    if (!proposed.equals(expected)) {
      // A value may have been destroyed since; the proposer will scan again.
      return Decision.refuse(new Refusal.NothingNew());
    }
    for (int i = 0; i < proposed.size(); i++) {
      byte[] stored = command.payloads().get(i).stored();
      if (!Payload.isWellFormed(stored, sizes.get(i)) || Payload.suite(stored) != Payload.AES_256_GCM
          || Payload.epoch(stored) != command.epoch()) {
        return Decision.refuse(new Refusal.Malformed());
      }
    }
    return Decision
        .accept(new TenantEvent.PayloadsReencrypted(tenant.number(), command.epoch(), command.upTo(), proposed));
  }

  /** Removes an old tenant key once it encrypts nothing; the command carries the other keys of its row. */
  static Decision retire(Tenant tenant, TenantEvent.TenantKeyRetired event, LogView log) {
    // A rotation of the root key counts rows of wrapped keys.
    if (Cluster.of(log).rotation() != null || tenant.isReencrypting()
        || log.hasCompactedDataUnder(tenant.number(), event.epoch())) {
      return Decision.refuse(new Refusal.NotReady());
    }
    List<WrappedKey> keys = log.keys(event.entry()).orElse(List.of());
    List<WrappedKey> others = keys.stream().filter(key -> !isKey(key, tenant.number(), event.epoch())).toList();
    if (others.size() == keys.size()) {
      return Decision.refuse(new Refusal.NothingNew());
    }
    boolean same = Arrays.equals(WrappedKey.encode(log.keys()), WrappedKey.encode(others));
    return same && event.epoch() != tenant.keyEpoch()
        ? Decision.accept(event)
        : Decision.refuse(new Refusal.Malformed());
  }

  /** Whether a wrapped key is the tenant key of this epoch. */
  public static boolean isKey(WrappedKey key, int tenant, int epoch) {
    return key.type() == WrappedKey.Type.TENANT && key.tenant() == tenant && key.keyEpoch() == epoch;
  }

  /** Whether a payload is encrypted with the tenant key. */
  public static boolean isEncrypted(PayloadType type) {
    return type == PayloadType.DESCRIPTOR || type == PayloadType.VALUE;
  }
}
