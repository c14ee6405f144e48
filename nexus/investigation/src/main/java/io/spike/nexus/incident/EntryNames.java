package io.spike.nexus.incident;

import io.spike.api.IncidentEvent;
import io.spike.api.Position;
import io.spike.nexus.inspect.exposure.Memo;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.UpgradeEntry;
import io.spike.store.EventStore;
import io.spike.store.crypto.SealedException;
import io.spike.store.entry.Header;
import io.spike.store.entry.PayloadType;
import io.spike.store.incident.Finding;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Turns the sequences and tenant numbers that incidents store into names. Thread-safe, unless it is {@link #forScan}. */
class EntryNames {

  private final EventStore store;

  EntryNames(EventStore store) {
    this.store = store;
  }

  /** Remembers the facts about each entry, for which a scan asks dozens of times. */
  static EntryNames forScan(EventStore store) {
    return new EntryNames(store) {
      private final Memo<Long, Header> headers = new Memo<>();
      private final Memo<Long, Long> secrets = new Memo<>();
      private final Memo<Long, Boolean> values = new Memo<>();
      private final Memo<Long, String> paths = new Memo<>();

      @Override
      Header header(long entry) {
        return headers.get(entry, super::header);
      }

      @Override
      long secretOf(long entry) {
        return secrets.get(entry, super::secretOf);
      }

      @Override
      boolean hasValue(long entry) {
        return hasKeys(header(entry).tenant())
            && values.get(entry, _ -> store.log().hasPayload(entry, PayloadType.VALUE));
      }

      @Override
      String fullPath(long entry) {
        return paths.get(entry, super::fullPath);
      }
    };
  }

  Header header(long entry) {
    return store.log().requireEntry(entry).header();
  }

  long timeOf(long entry) {
    return header(entry).logTime();
  }

  /** Identifies the secret that an entry is about, also without its tenant's keys. */
  long secretOf(long entry) {
    return Item.newFinding(Finding.Kind.SECRET, header(entry)).id();
  }

  /** Whether the version that an entry wrote can still be decrypted. */
  boolean hasValue(long entry) {
    return hasKeys(header(entry).tenant()) && store.log().hasPayload(entry, PayloadType.VALUE);
  }

  boolean hasKeys(int tenant) {
    return store.keys().isTenantLoaded(tenant);
  }

  /** The tenants that a scope covers and whose keys this node has. */
  List<Integer> tenantsIn(@Nullable Integer scope) {
    return (scope == null ? store.state().tenants().keySet() : Set.of(scope)).stream().filter(this::hasKeys).sorted()
        .toList();
  }

  String tenantName(int tenant) {
    return store.tenants().name(tenant).orElse("#" + Integer.toUnsignedString(tenant));
  }

  /** Such as "tenant acme". */
  String describeTenant(int tenant) {
    return tenant == 0 ? "the system tenant" : "tenant " + tenantName(tenant);
  }

  /** The tenant must have its keys. */
  DecryptedDescriptor descriptor(long entry) {
    return store.history().descriptor(entry)
        .orElseThrow(() -> new SealedException("a tenant's keys became unavailable during the scan; retry"));
  }

  /** The full path of the secret that an entry is about. */
  String fullPath(long entry) {
    return new TenantPath(tenantName(header(entry).tenant()), descriptor(entry).path()).fullPath();
  }

  Optional<Secret> secretAt(String fullPath) {
    return TenantPath.find(fullPath).flatMap(at -> store.tenants().number(at.tenant()).filter(this::hasKeys)
        .flatMap(tenant -> store.secrets().find(tenant, at.path())));
  }

  /** The same for an incident's own entry, whose reason starts with its action. */
  IncidentEvent step(long entry) {
    IncidentEvent event = event(entry);
    return new IncidentEvent(event.actor(), event.login(), event.time(),
        event.reason().replaceFirst("^[a-z]+(: |$)", ""),
        event.position());
  }

  private Position position(long entry) {
    return new Position(header(entry).clusterEpoch(), entry);
  }

  /** Who wrote an entry, when and why. */
  IncidentEvent event(long entry) {
    DecryptedDescriptor descriptor = descriptor(entry);
    return new IncidentEvent(descriptor.actor(), descriptor.login(), Clocks.instant(timeOf(entry)),
        descriptor.reason(), position(entry));
  }

  /** When the log reached a feature level up to the floor. */
  long timeOfLevel(int level) {
    return timeOf(UpgradeEntry.sequenceOf(store, level));
  }
}
