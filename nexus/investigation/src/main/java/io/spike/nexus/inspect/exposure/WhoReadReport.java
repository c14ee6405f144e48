package io.spike.nexus.inspect.exposure;

import io.spike.api.AuditGap;
import io.spike.api.SecretUsesAnswer;
import io.spike.api.SecretUsesRequest;
import io.spike.api.secret.TransitPaths;
import io.spike.nexus.call.Failure;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Lists who read, wrote or exported one secret, or used the key at its path. For one page; not thread-safe. */
final class WhoReadReport {

  /** A transit key or action in the form of Vault's URLs. */
  private static final Pattern VAULT_TRANSIT_PATH = Pattern
      .compile("(tenants/[^/]+/)?(.+/)(keys|encrypt|decrypt|rewrap|datakey/plaintext|datakey/wrapped)/([^/]+)");

  private final KeyUsersReport keyUsers;
  private final ExposurePage page;
  private final SecretUsesRequest request;

  WhoReadReport(ExposurePage page, KeyUsersReport keyUsers) {
    this.keyUsers = keyUsers;
    this.page = page;
    this.request = page.request;
  }

  /** Reports an unknown path as a gap, so that a typing error does not look like a secret that nobody read. */
  SecretUsesAnswer find() throws Failure {
    SecretUsesAnswer found = findUses();
    if (!request.after().isEmpty() || !found.uses().isEmpty() || !page.isPathUnknown()) {
      return found;
    }
    AuditGap unknown = new AuditGap(AuditGap.PATH_UNKNOWN, "", "no secret or key is known at " + request.path()
        + "; check its spelling against 'spike secret list --deleted', and give one secret, not a folder or pattern");
    return found.with(found.uses(), found.next(), Stream.concat(found.gaps().stream(), Stream.of(unknown)).toList(),
        List.of(), found.notes());
  }

  /** A secret can have the same path as a key's action, so the key's users follow the secret's. */
  private SecretUsesAnswer findUses() throws Failure {
    if (request.after().startsWith(KeyUsersReport.CURSOR_PREFIX)) {
      return keyUsers.appendTo(page.toResponse(List.of(), "", List.of()),
          request.after().substring(KeyUsersReport.CURSOR_PREFIX.length()));
    }
    SecretUsesAnswer found = findSecretUses();
    if (ExposureReports.isKeyPath(request.path())) {
      return found.next().isEmpty() ? keyUsers.appendTo(found, "") : found;
    }
    Matcher vault = VAULT_TRANSIT_PATH.matcher(request.path());
    if (!found.uses().isEmpty() || !vault.matches()) {
      return found;
    }
    return found.with(found.uses(), found.next(), found.gaps(), List.of(),
        List.of("this report is about a secret; for the users of a transit key, use the path "
            + Objects.requireNonNullElse(vault.group(1), "")
            + TransitPaths.policyPath(vault.group(2), vault.group(3).replace("keys", "decrypt"),
                vault.group(4))));
  }

  private SecretUsesAnswer findSecretUses() throws Failure {
    boolean isFirstPage = request.after().isEmpty();
    ExposurePage.Uses uses = page
        .findRequestedUses(isFirstPage ? page.exports.of(request.path(), _ -> true) : List.of());
    if (request.followsCopies() && isFirstPage) {
      // First, because the readers of this secret's values matter most if the page has too many rows.
      page.copies.traceBack(request.path(), page::isByRequestedActor);
    }
    if (request.followsCopies() && request.asCurrent() == 0) {
      // Without this, a value that was moved away would look rotated.
      uses.byPath().forEach((path, pathUses) -> page.copies.follow(path, pathUses, (_, _) -> true));
    }
    return page.toResponse(uses.rows(), uses.next(), page.gaps());
  }
}
