package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.IncidentItem;
import io.spike.api.IncidentItem.State;
import io.spike.api.ListIncidentsResponse.SecretItem;
import io.spike.nexus.access.Principal;
import io.spike.nexus.log.ReadView;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.index.IndexReader;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** Finds the leaked values that one secret has or had. Their incidents have no item for the secret itself. */
record LeakItemSearch(ScanContext.Services services, Principal viewer, String path, IndexReader indexReader,
    ReadView view) {

  List<SecretItem> findItems(StoredIncident incident) {
    if (!hasLeakedCredentials(incident) || !mayRead()) {
      return List.of();
    }
    EntryNames names = new EntryNames(services.store());
    Optional<Long> secret = names.secretAt(path).map(each -> names.secretOf(each.firstSequence()));
    Predicate<Item> isInSecret = item -> secret.isPresent()
        && item.finding.references().stream().anyMatch(each -> names.secretOf(each.entry()) == secret.get());
    if (incident.items(Kind.CREDENTIAL).stream().noneMatch(isInSecret)) {
      return List.of();
    }
    IncidentScan.Result scan = IncidentScan.run(services, incident,
        new IncidentScan.Request(viewer, IncidentScan.Depth.STATE, List.of(), isInSecret), indexReader, view);
    return scan.credentials().values().stream()
        .map(each -> new SecretItem(incident.id.toString(), scan.summary().subject(), inSecret(each))).toList();
  }

  private IncidentItem inSecret(IncidentItem credential) {
    boolean isOnlyElsewhere = credential.state() == State.EXPOSED
        && credential.places().stream().noneMatch(place -> place.path().equals(path));
    return new IncidentItem(credential.id(), credential.kind(), credential.name(),
        isOnlyElsewhere ? State.REPLACED : credential.state(), credential.name() + " " + credential.detail(),
        credential.commands(),
        credential.via(), credential.needsForce(), "", 0, null, null, 0, List.of(), credential.basis(),
        credential.resolution());
  }

  /** It is the same for every secret, because a match would confirm a guess to whoever may write one. */
  Optional<AuditGap> findGap(StoredIncident incident) {
    return hasLeakedCredentials(incident) && !incident.isClosed() && !mayRead()
        ? Optional.of(new AuditGap(AuditGap.VALUES_NOT_COMPARED, TenantPath.tenantOfPrefix(path), "incident "
            + incident.id
            + " is about a leaked value; only an administrator who may read this secret can see whether it has that value"))
        : Optional.empty();
  }

  private static boolean hasLeakedCredentials(StoredIncident incident) {
    return incident.opening.type() == SubjectType.VALUE && !incident.items(Kind.CREDENTIAL).isEmpty();
  }

  private boolean mayRead() {
    return viewer.isAdministrator() && TenantPath.find(path).isPresent()
        && services.exposure().values(viewer, view, indexReader, null, (_, _) -> false).mayRead(path);
  }
}
