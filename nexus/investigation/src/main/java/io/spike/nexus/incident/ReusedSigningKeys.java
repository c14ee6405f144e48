package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.nexus.issuer.KeySourceIds;
import io.spike.store.entry.Header;
import io.spike.store.incident.Finding;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the issuers that have come to trust the keys of one that the subject wrote, and that was deleted for it. */
record ReusedSigningKeys(ScanContext scan) {

  void addIssuers() {
    EntryNames names = scan.names();
    for (Item item : scan.incident().items(Finding.Kind.ISSUER)) {
      if (item.evidence().isPresent() && item.decision().isEmpty() && names.hasKeys(item.finding.tenant())) {
        for (long entry : List.copyOf(item.finding.entries())) {
          Issuer written = scan.issuers().at(entry).orElseThrow();
          Set<String> suspect = IssuerTrust.suspectKeySources(written, scan.issuers().previous(written));
          names.tenantsIn(scan.incident().id.scope()).stream().flatMap(tenant -> scan.issuers().list(tenant).stream())
              .forEach(current -> KeySourceIds.of(current).stream().filter(suspect::contains)
                  .forEach(source -> addIfReused(item, written, source, current)));
        }
      }
    }
  }

  private void addIfReused(Item item, Issuer written, String source, Issuer current) {
    long since = Stream.iterate(Optional.of(current), each -> each.flatMap(scan.issuers()::previous))
        .takeWhile(each -> each.filter(version -> KeySourceIds.of(version).contains(source)).isPresent())
        .mapToLong(each -> each.orElseThrow().version()).min().orElse(0);
    if (since > written.version()) {
      Header header = scan.names().header(since);
      scan.incident().add(Item.newFinding(Finding.Kind.ISSUER, header).addEntry(since).addOrigin(item.finding.id())
          .addUses(header.logTime(), header.logTime(), 0, item.finding.actor()));
    }
  }
}
