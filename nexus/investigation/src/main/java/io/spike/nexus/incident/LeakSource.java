package io.spike.nexus.incident;

import io.spike.store.entry.Header;
import io.spike.store.incident.Finding;
import io.spike.store.secret.Secret;
import java.util.List;

/** Finds the version from which a leaked value came. Whoever saw the leak could have stored the value in any later one. */
record LeakSource(ScanContext scan) {

  /** The versions that matched at the opening, oldest first; empty for a credential that a scan has found. */
  List<Long> matchesOf(Credential credential) {
    return scan.opening().findings().stream().filter(each -> each.id() == credential.item.finding.id())
        .flatMap(each -> each.references().stream()).map(Finding.Reference::entry).distinct().sorted().toList();
  }

  boolean isMatch(long entry) {
    return scan.opening().findings().stream().flatMap(each -> each.references().stream())
        .anyMatch(each -> each.entry() == entry);
  }

  /** Whether the oldest match is from before the leak, or no other secret can have had the value before it. */
  boolean isOldestOriginal(List<Long> matches) {
    EntryNames names = scan.names();
    long oldest = matches.getFirst();
    return names.timeOf(oldest) <= scan.opening().since() || matches.stream()
        .filter(entry -> names.secretOf(entry) != names.secretOf(oldest))
        .allMatch(entry -> isComparedUpTo(entry, oldest));
  }

  private boolean isComparedUpTo(long entry, long oldest) {
    Header header = scan.names().header(entry);
    return scan.store().log().secret(header.tenant(), header.stream())
        .filter(secret -> secret.firstSequence() > oldest || !hasRemovedVersions(secret)).isPresent();
  }

  static boolean hasRemovedVersions(Secret secret) {
    return secret.versions().stream().filter(Secret.Version::hasValue).count() < secret.highest();
  }
}
