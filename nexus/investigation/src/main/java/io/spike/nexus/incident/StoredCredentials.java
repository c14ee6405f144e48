package io.spike.nexus.incident;

import io.spike.api.Issuer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.token.Token;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Finds SPIKE's own tokens and secret IDs in the values that the subject knows. Overwriting the secret does not revoke
 * them, and the cluster can tell whether they work. Not thread-safe.
 */
final class StoredCredentials {

  private static final Pattern SECRET_ID_KEY = Pattern.compile("(?i)secret[-_.]?id$");

  private final ScanContext scan;
  private final EntryNames names;
  private final Set<Long> searchedVersions = new HashSet<>();
  private @Nullable Function<String, Optional<IssuerHistory.FoundSecretId>> secretIdFinder;

  StoredCredentials(ScanContext scan) {
    this.scan = scan;
    this.names = scan.names();
  }

  /** Searches the versions that the incident has got since the last call. */
  void addNew() {
    for (Item item : scan.isAuthoritative() ? scan.incident().items(Kind.SECRET) : List.<Item>of()) {
      if (names.hasKeys(item.finding.tenant()) && item.decision().filter(Item.Decision::isAccepted).isEmpty()) {
        item.finding.entries().stream().filter(searchedVersions::add)
            .filter(entry -> scan.values().mayRead(names.fullPath(entry))).toList()
            .forEach(entry -> search(item, entry));
      }
    }
  }

  private void search(Item source, long version) {
    long knownFrom = source.finding.first() == 0 ? names.timeOf(version) : source.finding.first();
    List<IssuerHistory.FoundSecretId> secretIds = new ArrayList<>();
    scan.values().forEachCredential(version, text -> {
      scan.services().tokens().parse(text).filter(token -> token.maxExpiresAt() > knownFrom)
          .ifPresent(token -> addToken(text, token, source, version, knownFrom));
      findSecretId(text).ifPresent(secretIds::add);
    });
    secretIds.stream().filter(found -> found.validUntil() > knownFrom - ScanContext.CLOCK_SKEW_NANOS)
        .forEach(found -> scan.incident().add(new SecretIdRole(found.issuer(), found.role())
            .newFinding(scan.issuers(), names).addAccessor(found.details().accessor()).addOrigin(source.finding.id())
            .addUses(knownFrom, knownFrom, 0, source.finding.actor())));
    // The log soon forgets a short-lived secret ID, but not its tokens.
    if (secretIds.isEmpty() && !wasSettledByClosing(source)
        && scan.values().sensitiveKeys(version).orElse(Set.of()).stream()
            .anyMatch(SECRET_ID_KEY.asPredicate())
        && hasAppRoleIssuer(source.finding.tenant())) {
      addGap(source, version);
    }
  }

  /** The scan that closed the incident searched the same versions, when the log knew more. */
  private boolean wasSettledByClosing(Item source) {
    return scan.incident().isClosed() && source.isResolved() && source.changedAt() < scan.incident().closingEntry();
  }

  private Optional<IssuerHistory.FoundSecretId> findSecretId(String text) {
    if (secretIdFinder == null) {
      secretIdFinder = scan.issuers().secretIdFinder(names.tenantsIn(scan.incident().id.scope()));
    }
    return secretIdFinder.apply(text);
  }

  private boolean hasAppRoleIssuer(int tenant) {
    return IntStream.of(0, tenant).mapToObj(scan.issuers()::list).flatMap(List::stream).anyMatch(Issuer::isAppRole);
  }

  private void addToken(String text, Token token, Item source, long version, long knownFrom) {
    findingOf(scan, text, token, knownFrom, source.finding.actor()).ifPresentOrElse(
        finding -> scan.incident().add(finding.addOrigin(source.finding.id())), () -> addGap(source, version));
  }

  /** Empty if the token's identity is outside the incident's tenant. */
  static Optional<Finding> findingOf(ScanContext scan, String text, Token token, long knownFrom, String actor) {
    Credential.Login login = token.login();
    String owner = login == null ? scan.services().authorizer().principal(token.id()).tenant() : token.tenant();
    if (scan.incident().id.scope() != null && !scan.incident().id.tenantName().equals(owner)) {
      return Optional.empty();
    }
    String holder = login == null
        ? token.id().toString()
        : new IssuerScopedName(token.tenant(), login.issuer(), login.subject()).toString();
    // Its children are issued later, but only until the token itself expires.
    long issuedUntil = Math.max(token.issuedAt(), Math.min(scan.openedAt(), Math.max(knownFrom, token.maxExpiresAt())));
    // Tokens that can be revoked one by one are a separate item, because ending them says nothing about the others.
    String accessor = token.isRevocableWithChildren() ? scan.services().tokens().accessorOf(text) : "";
    Finding finding = accessor.isEmpty()
        ? Item.newFinding(Kind.TOKENS, holder)
        : Item.newFinding(Kind.TOKENS, 0, "accessors " + holder, holder, 0).addAccessor(accessor);
    return Optional.of(finding.addUses(knownFrom, issuedUntil, 0, actor));
  }

  private void addGap(Item source, long version) {
    scan.incident().add(Item.newFinding(Kind.GAP, source.finding.tenant(),
        GapSearch.CREDENTIAL_UNKNOWN + " " + source.finding.id() + " " + version, GapSearch.CREDENTIAL_UNKNOWN, 0)
        .addOrigin(source.finding.id()));
  }
}
