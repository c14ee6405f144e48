package io.spike.sync;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the controller of a restored store from creating Secrets while another installation syncs the same store: that
 * one may have deleted them since the backup. As in {@link Takeovers}, an installation has stopped if a claim stays on
 * one of its Secrets. Thread-safe.
 */
final class OtherInstallations {

  private static final Logger LOG = LoggerFactory.getLogger(OtherInstallations.class);

  private record Claim(String id, Instant since) {}

  /** @param running an installation that is not known to have stopped; null if there is none */
  private record Survey(Set<String> namespaces, @Nullable String running, Instant validUntil) {}

  private final SecretCopies copies;
  private final CopyFormat format;
  private final Duration delay;
  /** By the UID of the claimed Secret. */
  private Map<String, Claim> claims = Map.of();
  private Survey last = new Survey(Set.of(), null, Instant.MIN);

  /** @param delay how long an owner has to remove a claim */
  OtherInstallations(SecretCopies copies, CopyFormat format, Duration delay) {
    this.copies = copies;
    this.format = format;
    this.delay = delay;
  }

  /**
   * Throws {@link SyncException} unless all other installations in the bound namespaces have stopped.
   *
   * @param recheckAt receives the time when that may have changed
   */
  synchronized void requireStopped(SecretRef target, NamespaceBindings bindings, String store,
      Consumer<Instant> recheckAt) {
    if (!Instant.now().isBefore(last.validUntil) || !last.namespaces.contains(target.namespace())) {
      last = survey(target.namespace(), bindings, store);
    }
    if (last.running != null) {
      recheckAt.accept(last.validUntil);
      throw new SyncException(SyncException.Reason.OTHER_INSTALLATION, "SPIKE was restored, and the controller "
          + last.running
          + " may still be running; this one creates the Secret when that one has stopped, so uninstall the release that should not sync it");
    }
  }

  private Survey survey(String targetNamespace, NamespaceBindings bindings, String store) {
    Set<String> surveyed = new HashSet<>();
    Map<String, Claim> standing = new HashMap<>();
    SortedSet<String> running = new TreeSet<>();
    for (String namespace : Stream.concat(Stream.of(targetNamespace), bindings.namespaces().stream()).distinct()
        .toList()) {
      try {
        for (Secret foreign : findOnePerInstallation(namespace, bindings, store)) {
          if (!hasStopped(foreign, standing)) {
            running.add(CopyFormat.owner(foreign));
          }
        }
        surveyed.add(namespace);
      } catch (KubernetesClientException e) {
        // A bound namespace or its Role need not exist.
        if (e.getCode() != 403 || namespace.equals(targetNamespace)) {
          throw e;
        }
      }
    }
    claims = standing;
    return new Survey(surveyed, running.isEmpty() ? null : running.first(), Instant.now().plus(delay));
  }

  /** Prefers a copy to a marker, because an installation that was rolled back does not watch its marker. */
  private Collection<Secret> findOnePerInstallation(String namespace, NamespaceBindings bindings, String store) {
    Map<String, Secret> byOwner = new HashMap<>();
    copies.forEach(namespace, format.foreignSelector(), secret -> {
      if ((CopyFormat.store(secret).isEmpty() || CopyFormat.store(secret).equals(store))
          && bindings.targets(CopyFormat.revision(secret).path()).stream()
              .anyMatch(each -> each.namespace().equals(namespace))) {
        byOwner.merge(CopyFormat.owner(secret), secret, (first, next) -> CopyFormat.isMarker(first) ? next : first);
      }
    });
    return byOwner.values();
  }

  /** Watches an existing claim instead of replacing it, which a takeover would mistake for a refusal. */
  private boolean hasStopped(Secret foreign, Map<String, Claim> standing) {
    String id = CopyFormat.claim(foreign);
    if (id == null) {
      id = UUID.randomUUID().toString();
      copies.update(CopyFormat.withClaim(foreign, id));
    }
    String uid = foreign.getMetadata().getUid();
    Claim earlier = claims.get(uid);
    if (earlier == null || !earlier.id.equals(id)) {
      standing.put(uid, new Claim(id, Instant.now()));
      return false;
    }
    standing.put(uid, earlier);
    boolean hasStopped = !Instant.now().isBefore(earlier.since.plus(delay));
    if (hasStopped && CopyFormat.isMarker(foreign)) {
      // Otherwise every new leader would wait for it again.
      copies.delete(foreign);
    }
    return hasStopped;
  }

  /** Keeps this installation visible to others in a namespace whose last copy it has deleted. */
  void leaveMarkerIfLast(Secret deleted) {
    try {
      if (!copies.hasOther(deleted, format.ownSelector())) {
        copies.apply(null, format.buildMarker(deleted));
      }
    } catch (KubernetesClientException e) {
      if (e.getCode() != 409) {
        LOG.warn("cannot create the Secret {}/{}, so the controller of a restored store may not notice this one: {}",
            deleted.getMetadata().getNamespace(), format.markerName(), Errors.describe(e));
      }
    }
  }
}
