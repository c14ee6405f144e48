package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.LeakMatch;
import io.spike.nexus.inspect.exposure.LeakedText;
import io.spike.nexus.log.Clocks;
import io.spike.store.index.AuditFilter;
import io.spike.store.index.SecretUseSummary;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/** Lists who read the versions that match a leaked text. An incident does not store them, because the audit log does. */
record LeakReaders(ScanContext scan, LeakedText text) {

  List<LeakMatch> describeMatches() {
    return text.matches().stream().map(match -> new LeakMatch("secret", match.path(), "", match.version().number(),
        match.secret().current() == match.version().number(), List.copyOf(match.keys()), readersOf(match))).toList();
  }

  private List<LeakMatch.Reader> readersOf(LeakedText.Match match) {
    return text.readsOf(match).stream()
        .collect(Collectors.toMap(SecretUseSummary::identity, use -> use, SecretUseSummary::plus)).entrySet().stream()
        .map(each -> new LeakMatch.Reader(each.getKey(), each.getValue().count(),
            Clocks.instant(each.getValue().firstTime()),
            Clocks.instant(each.getValue().newestRecord().position().time()),
            Clocks.instantOrNull(each.getValue().keptUntil())))
        .sorted(Comparator.comparing(LeakMatch.Reader::last).reversed().thenComparing(LeakMatch.Reader::actor))
        .toList();
  }

  /** Why readers may be missing. */
  List<AuditGap> findGaps(List<String> unreachableNodes) {
    if (text.matches().isEmpty()) {
      return List.of();
    }
    List<AuditGap> gaps = new ArrayList<>();
    text.matches().stream().map(match -> scan.names().header(match.version().sequence()))
        .collect(Collectors.toMap(entry -> entry.tenant(), entry -> entry.logTime(), Math::min))
        .forEach((tenant, written) -> gaps.addAll(scan.services().trail().gapsInUses(
            AuditFilter.SUCCESSFUL.inTenant(tenant).since(written - ScanContext.CLOCK_SKEW_NANOS),
            scan.indexReader())));
    text.matches().stream().filter(LeakReaders::isNextToRemovedVersion).map(LeakedText.Match::path)
        .forEach(path -> gaps.add(new AuditGap(AuditGap.VALUES_REMOVED, TenantPath.tenantOfPrefix(path),
            "destroyed or pruned versions of " + path
                + " may have had the value too; 'spike audit who-read' lists their readers")));
    unreachableNodes.forEach(node -> gaps.add(GapSearch.unflushed(node, scan.services().nodeName())));
    return gaps.stream().distinct().toList();
  }

  private static boolean isNextToRemovedVersion(LeakedText.Match match) {
    long number = match.version().number();
    return LongStream.of(number - 1, number + 1).anyMatch(other -> other > 0 && other <= match.secret().highest()
        && match.secret().version(other).filter(Secret.Version::hasValue).isEmpty());
  }
}
