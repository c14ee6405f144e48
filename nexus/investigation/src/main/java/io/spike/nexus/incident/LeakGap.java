package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What the search for a leaked value left out. No scan can repeat that search, so only a decision resolves these. Their
 * names are stored.
 */
enum LeakGap {
  UNSEARCHED_SEALED_TENANT, UNSEARCHED_CLOSED_TENANT, UNSEARCHED_TEXT, UNSEARCHED_VERSIONS, UNSEARCHED_SECRET_IDS, UNSEARCHED_TOKEN, UNRECOGNIZED_VALUE, MARKED_VALUE;

  private static final Set<String> TENANT_GAPS = Set.of(AuditGap.TENANT_SEALED, AuditGap.TENANT_UNAVAILABLE,
      AuditGap.TEXT_NOT_SEARCHED, AuditGap.VALUES_NOT_COMPARED);

  private String reason() {
    return name().toLowerCase(Locale.ROOT);
  }

  Finding newFinding(int tenant) {
    return Item.newFinding(Kind.GAP, tenant, reason(), reason(), 0);
  }

  static Optional<LeakGap> of(Finding finding) {
    return Stream.of(values()).filter(each -> finding.kind() == Kind.GAP && each.reason().equals(finding.name()))
        .findFirst();
  }

  /** Whether the incident already says that the tenant of a scan's gap was not searched. */
  static boolean isListed(AuditGap gap, ScanContext scan) {
    return TENANT_GAPS.contains(gap.reason()) && scan.store().tenants().number(gap.tenant()).stream()
        .flatMap(tenant -> Stream.of(UNSEARCHED_SEALED_TENANT.newFinding(tenant),
            UNSEARCHED_CLOSED_TENANT.newFinding(tenant)))
        .anyMatch(each -> scan.incident().item(each.id()).isPresent());
  }

  AuditGap describe(Finding finding, EntryNames names) {
    String tenant = names.describeTenant(finding.tenant());
    return new AuditGap(reason(), names.tenantName(finding.tenant()), switch (this) {
      case UNSEARCHED_SEALED_TENANT -> tenant + " was sealed, so it was not searched; unseal it, and search again";
      case UNSEARCHED_CLOSED_TENANT -> tenant + " was closed to operators, so it was not searched; have its pilot run"
          + " 'spike incident open --value -'";
      case UNSEARCHED_TEXT -> "some text of " + versionsOf(finding, names)
          + " is too large or too deeply encoded to be searched; check it by hand";
      case UNSEARCHED_VERSIONS ->
        "destroyed, pruned or erased versions cannot be searched, and may have had a value that"
            + " matches nothing now; revoke such values at their providers";
      case UNSEARCHED_SECRET_IDS ->
        "a UUID that matches nothing may be a secret ID that the log no longer has; if it is,"
            + " revoke the tokens of its role";
      case UNRECOGNIZED_VALUE ->
        "what matches in " + versionsOf(finding, names) + " is not recognized as a credential, so"
            + " later scans may miss it; replace it by hand, and search again with --dry-run";
      case MARKED_VALUE -> "what matches in " + versionsOf(finding, names) + " is marked as not secret, so it is not"
          + " tracked there; if it is a credential, remove the mark from the secret or its tenant, and search again";
      case UNSEARCHED_TOKEN -> "the input has a token from outside " + tenant + "; have a superuser search all tenants";
    });
  }

  private static String versionsOf(Finding finding, EntryNames names) {
    if (!names.hasKeys(finding.tenant())) {
      return names.describeTenant(finding.tenant());
    }
    return String.join(", ", finding.entries().stream()
        .map(entry -> names.fullPath(entry) + " version " + names.header(entry).version()).toList());
  }
}
