package io.spike.nexus.incident;

import io.spike.api.AuditGap;
import io.spike.api.Issuer;
import io.spike.api.LeakMatch;
import io.spike.nexus.call.Failure;
import io.spike.nexus.inspect.exposure.LeakedText;
import io.spike.nexus.inspect.value.ValueField;
import io.spike.nexus.issuer.IssuerHistory.FoundSecretId;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.token.Token;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Finds the secrets, tokens and secret IDs that match a leaked text. A tenant that the viewer may not read is skipped as a
 * whole, so that nothing in the result depends on its content. For one search; not thread-safe.
 */
final class LeakSearch {

  /** The opening is one entry. */
  private static final int MAX_FACTS = 10_000;
  private static final int MAX_NAMED_SETTINGS = 5;

  /** Each role salts its secret IDs, and the scans of all tenants wait for a pilot's search. */
  private static final long MAX_SECRET_ID_TESTS = 1_000_000;
  private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(?:-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

  private final ScanContext scan;
  private final EntryNames names;
  private final LeakedText text;
  private final List<LeakMatch> matches = new ArrayList<>();
  private long lastIssue;
  private boolean hasRemovedVersions;
  private boolean mayHaveForgottenSecretId;

  /**
   * Contains nothing of the text.
   *
   * @param lastIssue when its newest token was issued; 0 if it has none
   */
  record Result(List<Finding> findings, List<LeakMatch> matches, List<AuditGap> gaps, List<String> notes,
      long lastIssue) {}

  /** @param scan of an empty incident, which collects the findings */
  LeakSearch(ScanContext scan, LeakedText text) {
    this.scan = scan;
    this.names = scan.names();
    this.text = text;
  }

  /** @param unreachableNodes those that could not commit their pending audit records */
  Result run(List<String> unreachableNodes) throws Failure, InterruptedException {
    List<Integer> tenants = findSearchableTenants();
    searchTokensAndSecretIds(tenants);
    searchSecrets(Set.copyOf(tenants));
    addSecretFindings();
    LeakReaders readers = new LeakReaders(scan, text);
    matches.addAll(readers.describeMatches());
    if (matches.isEmpty() || text.countUnmatched() > 0) {
      addGapsOfUnmatchedValues();
    }
    List<Finding> findings = scan.incident().items().stream().map(item -> item.finding).toList();
    requireWithinLimit(findings.stream().mapToInt(each -> 1 + each.size()).sum());
    return new Result(findings, matches.stream().distinct().toList(),
        Stream
            .concat(findings.stream().flatMap(each -> LeakGap.of(each).map(gap -> gap.describe(each, names)).stream()),
                readers.findGaps(unreachableNodes).stream())
            .toList(),
        notes(), lastIssue);
  }

  private List<Integer> findSearchableTenants() {
    Map<Integer, Tenant> all = scan.store().state().tenants();
    Integer scope = scan.incident().id.scope();
    List<Integer> searchable = new ArrayList<>();
    for (int tenant : scope == null ? new TreeSet<>(all.keySet()) : Set.of(scope)) {
      if (Objects.requireNonNull(all.get(tenant)).state() == Tenant.State.ERASED) {
        hasRemovedVersions = true;
      } else if (!names.hasKeys(tenant)) {
        scan.incident().add(LeakGap.UNSEARCHED_SEALED_TENANT.newFinding(tenant));
      } else if (!scan.values().mayRead(new TenantPath(names.tenantName(tenant), "-").fullPath())) {
        scan.incident().add(LeakGap.UNSEARCHED_CLOSED_TENANT.newFinding(tenant));
      } else {
        searchable.add(tenant);
      }
    }
    return searchable;
  }

  private void searchTokensAndSecretIds(List<Integer> tenants) throws Failure, InterruptedException {
    Function<String, Optional<FoundSecretId>> secretIds = scan.issuers().secretIdFinder(tenants);
    long roles = tenants.stream().map(scan.issuers()::list).flatMap(List::stream).filter(Issuer::isAppRole)
        .mapToLong(issuer -> issuer.roles().size()).sum();
    Set<String> candidates = text.candidates();
    if (scan.viewer().scope().isPresent() && roles * candidates.size() > MAX_SECRET_ID_TESTS) {
      throw Failure.badRequest("the input has " + candidates.size() + " possible secret IDs, and the limit for " + roles
          + " roles is " + MAX_SECRET_ID_TESTS / roles + "; split it between lines, or have a superuser search for it");
    }
    for (String candidate : candidates) {
      checkCanceled();
      Optional<Token> token = scan.services().tokens().parse(candidate);
      Optional<FoundSecretId> secretId = secretIds.apply(candidate);
      token.ifPresent(claims -> addToken(candidate, claims));
      secretId.ifPresent(this::addSecretId);
      if (token.isPresent() || secretId.isPresent()) {
        text.markMatched(candidate);
      } else {
        mayHaveForgottenSecretId |= roles > 0 && UUID.matcher(candidate).matches();
      }
    }
  }

  private void addToken(String candidate, Token token) {
    lastIssue = Math.max(lastIssue, token.issuedAt());
    long knownFrom = Math.max(token.issuedAt(), Math.min(scan.opening().since(), token.maxExpiresAt()));
    Optional<Finding> finding = StoredCredentials.findingOf(scan, candidate, token, knownFrom, "");
    finding.ifPresent(each -> matches.add(new LeakMatch("token", each.name(), "", 0, false, List.of(), List.of())));
    scan.incident().add(finding.orElseGet(() -> LeakGap.UNSEARCHED_TOKEN.newFinding(scan.incident().id.tenant())));
  }

  private void addSecretId(FoundSecretId found) {
    SecretIdRole role = new SecretIdRole(found.issuer(), found.role());
    String accessor = found.details().accessor();
    long knownFrom = Math.max(Clocks.nanos(found.details().createdAt()), scan.opening().since());
    scan.incident()
        .add(role.newFinding(scan.issuers(), names).addAccessor(accessor).addUses(knownFrom, knownFrom, 0, ""));
    matches.add(new LeakMatch("secret-id", role.login().toString(), accessor, 0, false, List.of(), List.of()));
  }

  private void searchSecrets(Set<Integer> tenants) throws Failure, InterruptedException {
    String root = scan.incident().id.scope() == null ? "" : "tenants/" + scan.incident().id.tenantName() + "/";
    for (String path : scan.store().secrets().paths(root, scan.store().state())) {
      checkCanceled();
      scan.store().tenants().number(TenantPath.tenantOfPrefix(path)).filter(tenants::contains)
          .ifPresent(tenant -> names.secretAt(path).ifPresent(secret -> searchSecret(tenant, path, secret)));
      requireWithinLimit(text.matches().size());
    }
    text.unsearched().forEach(
        entry -> scan.incident().add(LeakGap.UNSEARCHED_TEXT.newFinding(names.header(entry).tenant()).addEntry(entry)));
    text.hiddenByMarks().forEach(
        entry -> scan.incident().add(LeakGap.MARKED_VALUE.newFinding(names.header(entry).tenant()).addEntry(entry)));
    // The secrets of a tenant that was sealed meanwhile were skipped.
    tenants.stream().filter(tenant -> !names.hasKeys(tenant)).map(LeakGap.UNSEARCHED_SEALED_TENANT::newFinding)
        .forEach(scan.incident()::add);
  }

  private void searchSecret(int tenant, String path, Secret secret) {
    if (text.search(path, secret)) {
      hasRemovedVersions |= LeakSource.hasRemovedVersions(secret);
    } else {
      scan.incident().add(LeakGap.UNSEARCHED_CLOSED_TENANT.newFinding(tenant));
    }
  }

  private void addSecretFindings() {
    Map<Long, Finding> credentialsByHash = new HashMap<>();
    List<Finding> credentials = new ArrayList<>();
    for (LeakedText.Match match : text.matches()) {
      long entry = match.version().sequence();
      for (ValueField field : match.fields()) {
        Finding.Reference reference = new Finding.Reference(entry, field.position());
        Finding credential = field.hashes().stream().map(credentialsByHash::get).filter(Objects::nonNull).findFirst()
            .orElseGet(() -> CredentialIndex.newFinding(names, reference));
        credentials.add(credential.addReference(reference));
        field.hashes().forEach(hash -> credentialsByHash.putIfAbsent(hash, credential));
      }
      boolean isUnrecognized = !text.isCoveredByFields(match);
      if (isUnrecognized) {
        // The secret's item would count as replaced once its other values are.
        scan.incident().add(LeakGap.UNRECOGNIZED_VALUE.newFinding(names.header(entry).tenant()).addEntry(entry));
      }
      // Rotations and their evidence are about whole versions.
      if (isUnrecognized || hasRotatedKey(match)) {
        scan.incident()
            .add(Item.newFinding(Kind.SECRET, names.header(entry)).addEntry(entry).addOrigin(Finding.DIRECT));
      }
    }
    credentials.stream().distinct().forEach(scan.incident()::add);
  }

  private boolean hasRotatedKey(LeakedText.Match match) {
    SecretRemedies remedies = new SecretRemedies(scan);
    return remedies.rule(match.path()).isPresent()
        && !Collections.disjoint(remedies.managedKeys(match.path()), match.keys());
  }

  private void addGapsOfUnmatchedValues() {
    int tenant = scan.incident().id.tenant();
    if (hasRemovedVersions) {
      scan.incident().add(LeakGap.UNSEARCHED_VERSIONS.newFinding(tenant));
    }
    if (mayHaveForgottenSecretId) {
      scan.incident().add(LeakGap.UNSEARCHED_SECRET_IDS.newFinding(tenant));
    }
  }

  private List<String> notes() {
    List<String> notes = new ArrayList<>();
    long unmatched = text.countUnmatched();
    if (!matches.isEmpty() && unmatched > 0) {
      notes.add("the input has " + unmatched + (unmatched == 1 ? " possible credential" : " possible credentials")
          + " without a match, which the incident does not track");
    }
    List<String> settings = text.pathsOfSettings();
    if (!settings.isEmpty()) {
      notes.add("matches that are only settings, or are marked as not secret, were left out in "
          + String.join(", ", settings.stream().limit(MAX_NAMED_SETTINGS).toList())
          + (settings.size() > MAX_NAMED_SETTINGS ? " and " + (settings.size() - MAX_NAMED_SETTINGS) + " more" : ""));
    }
    if (matches.isEmpty() && scan.incident().id.scope() != null) {
      notes.add("the search was limited to tenant " + scan.incident().id.tenantName()
          + "; a superuser can search all tenants");
    }
    return notes;
  }

  private static void requireWithinLimit(int facts) throws Failure {
    if (facts > MAX_FACTS) {
      throw Failure
          .badRequest("the input has too many matches for one incident; split it, search one tenant at a time, or"
              + " open an incident for the folder that has leaked");
    }
  }

  private static void checkCanceled() throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException();
    }
  }
}
