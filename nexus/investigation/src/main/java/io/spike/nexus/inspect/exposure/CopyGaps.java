package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.nexus.inspect.exposure.SecretLookup.VersionAt;
import io.spike.nexus.inspect.query.AuditGapId;
import io.spike.store.tenant.TenantPath;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Collects the reasons why copies of a value may be missing from one page, one example of each. Not thread-safe. */
final class CopyGaps {

  private final Map<List<String>, AuditGap> gaps = new LinkedHashMap<>();

  private final Map<List<String>, Set<String>> ids = new HashMap<>();

  void addNotCompared(String tenant) {
    add(AuditGap.VALUES_NOT_COMPARED, tenant,
        "some secrets of " + describe(tenant)
            + " were not compared with others, because a match could reveal a value that you may not read;"
            + " have an administrator who may read them run the query");
  }

  void addTextNotSearched(String tenant) {
    add(AuditGap.TEXT_NOT_SEARCHED, tenant, "credentials inside URLs, files and encoded text were not searched for in "
        + describe(tenant)
        + ", because that needs read access; have an administrator who may read its secrets run the query");
  }

  void addTextTooLarge(String path) {
    add(AuditGap.COPIES_TRUNCATED, TenantPath.tenantOfPrefix(path), "the text of some secrets, such as " + path
        + ", is too large or too deeply encoded to be searched for credentials; check it by hand, or increase the nodes' heap");
  }

  private static String describe(String tenant) {
    return tenant.isEmpty() ? "the system tenant" : "tenant " + tenant;
  }

  void addRemoved(VersionAt version) {
    add(AuditGap.VALUES_REMOVED, TenantPath.tenantOfPrefix(version.path()), "exposed values, such as version "
        + version.number() + " of " + version.path()
        + ", were destroyed or pruned, so copies of them may be missing; rotate any copies, then resolve them in an"
        + " incident, or run 'spike audit rotation-debt --acknowledge'");
    ids.computeIfAbsent(List.of(AuditGap.VALUES_REMOVED, TenantPath.tenantOfPrefix(version.path())),
        _ -> new LinkedHashSet<>()).add(AuditGapId.ofRemovedValue(version.sequence()));
  }

  void addTruncated(String path) {
    add(AuditGap.COPIES_TRUNCATED, TenantPath.tenantOfPrefix(path), "values such as one of " + path
        + " have too many copies to list; rotate those listed and repeat the query, or use --ignore-key for keys that"
        + " are not secret");
  }

  private void add(String reason, String tenant, String message) {
    gaps.putIfAbsent(List.of(reason, tenant), new AuditGap(reason, tenant, message));
  }

  List<AuditGap> list() {
    return gaps.entrySet().stream().map(each -> new AuditGap(each.getValue().reason(), each.getValue().tenant(),
        each.getValue().message(), List.copyOf(ids.getOrDefault(each.getKey(), Set.of())))).toList();
  }
}
