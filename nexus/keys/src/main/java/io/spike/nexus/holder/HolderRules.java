package io.spike.nexus.holder;

import com.google.protobuf.ByteString;
import io.spike.api.AddHolderRequest;
import io.spike.api.ErrorCode;
import io.spike.api.RemoveHoldersRequest;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.Crypto;
import io.spike.store.metadata.HolderKey;
import io.spike.store.metadata.HolderRegistration;
import io.spike.store.metadata.ShardHolder;
import java.util.List;

/** Decides which changes of the holders are allowed. */
final class HolderRules {

  private static final String FORCE = "add and confirm another holder first, or use --force";

  private HolderRules() {}

  static ShardHolder require(HolderRegistration current, String name) throws Failure {
    requireValidName(name);
    return current.find(name)
        .orElseThrow(() -> Failure.notFound("there is no holder " + name + "; see 'spike operator holders list'"));
  }

  static HolderRegistration add(HolderRegistration current, AddHolderRequest request, HolderKey key) throws Failure {
    String name = request.name();
    requireValidName(name);
    ShardHolder old = current.find(name).orElse(null);
    if (old != null && old.key().isSameAs(key)) {
      return current.with(new ShardHolder(name, key, old.challengeKey(), old.confirmedAt()));
    }
    HolderRegistration next = current
        .with(new ShardHolder(name, key, ByteString.copyFrom(Crypto.random(Crypto.KEY_BYTES)), 0));
    if (key.isRevoked()) {
      if (old == null || !old.key().fingerprint().equals(key.fingerprint())) {
        throw Failure.badRequest("key " + key.fingerprint() + " is revoked; have its holder create a new one");
      }
      // A revoked key must receive nothing more, even if too few holders remain.
      return next;
    }
    for (ShardHolder other : current.without(List.of(name)).holders()) {
      if (other.key().fingerprint().equals(key.fingerprint())
          || other.key().encryptionKey().equals(key.encryptionKey())) {
        throw conflict("holder " + other.name() + " already has this key; each holder needs a different one");
      }
    }
    if (old != null && !request.replace()) {
      throw conflict("holder " + old + " has another encryption key; add --replace, which rotates the root key");
    }
    if (next.holders().size() > HolderRegistration.MAX_HOLDERS) {
      throw Failure.badRequest("there can be at most " + HolderRegistration.MAX_HOLDERS + " holders; remove one first");
    }
    return request.force() ? next : requireEnough(current, next, FORCE);
  }

  static HolderRegistration remove(HolderRegistration current, RemoveHoldersRequest request) throws Failure {
    if (request.names().isEmpty()) {
      throw Failure.badRequest("names must list at least one holder");
    }
    for (String name : request.names()) {
      require(current, name);
    }
    HolderRegistration next = current.without(request.names());
    return request.force() ? next : requireEnough(current, next, FORCE);
  }

  static HolderRegistration setThreshold(HolderRegistration current, int threshold) throws Failure {
    if (threshold < 1 || threshold > HolderRegistration.MAX_HOLDERS) {
      throw Failure.badRequest("the threshold must be from 1 to " + HolderRegistration.MAX_HOLDERS);
    }
    return requireEnough(current, current.withThreshold(threshold), "add and confirm more holders first");
  }

  private static HolderRegistration requireEnough(HolderRegistration current, HolderRegistration next, String advice)
      throws Failure {
    if (current.hasEnoughHolders() && !next.hasEnoughHolders()) {
      throw conflict("too few confirmed holders would remain (" + next.confirmed().size() + ", with a threshold of "
          + next.threshold() + "); " + advice);
    }
    return next;
  }

  private static void requireValidName(String name) throws Failure {
    if (!ShardHolder.NAME.matcher(name).matches()) {
      throw Failure.badRequest("a holder's name must match " + ShardHolder.NAME);
    }
  }

  private static Failure conflict(String message) {
    return Failure.of(ErrorCode.ENTITY_EXISTS, message);
  }
}
