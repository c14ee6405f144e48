package io.spike.nexus.token;

import io.spike.api.IssuerRole;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.store.EventStore;
import io.spike.store.entry.Subject;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Revision;
import java.util.List;
import java.util.Optional;

/**
 * The result of comparing a token's cutoffs with those in this node's state.
 *
 * @param invalidReason empty if none revokes it
 * @param records those that it depends on, all in {@code tenant}
 */
record CutoffCheck(Optional<String> invalidReason, int tenant, List<StoredRecord<?>> records) {

  static final String ROLE_REMOVED_REASON = DenialReason.TOKEN_ROLE_REMOVED.code();

  static CutoffCheck of(Token token, EventStore store, IssuerRegistry issuers) throws TenantClosedException {
    Credential.Login login = token.login();
    StoredCutoff identity = StoredCutoff.read(store, token.id(), token.tenant(), login);
    CutoffCheck passed = new CutoffCheck(Optional.empty(), identity.tenant(), List.of(identity.record()));
    if (identity.value().revokes(token.cutoffs().identity())) {
      return passed.failing(DenialReason.TOKEN_REVOKED_WITH_IDENTITY.code());
    }
    if (store.idBlocks().latestChange(token.id().toString()).filter(change -> change.revokes(token.issuedAt()))
        .isPresent()) {
      return passed.failing(DenialReason.TOKEN_ID_BLOCKED.code());
    }
    if (login == null) {
      return passed;
    }
    IssuerRole role = issuers.find(token.tenant(), login.issuer())
        .flatMap(issuer -> issuer.role(login.role(), token.id())).orElse(null);
    if (role == null) {
      return passed.failing(ROLE_REMOVED_REASON);
    }
    // Any bound claim needs the lookup: a change of the issuer's groups claim must not revive a token.
    if (role.boundClaims().isEmpty()) {
      return passed;
    }
    StoredRecord<List<RoleStatus>> roles = store.metadata().read(identity.tenant(), RecordKind.LOGIN_ROLES,
        TokenCutoff.loginKey(login.issuer(), login.subject()));
    passed = new CutoffCheck(Optional.empty(), identity.tenant(), List.of(identity.record(), roles));
    return roles.value().orElse(List.of()).stream()
        .anyMatch(status -> status.role().equals(role.name()) && status.cutoff().revokes(token.cutoffs().role()))
            ? passed.failing(DenialReason.TOKEN_GROUP_LOST.code())
            : passed;
  }

  private CutoffCheck failing(String reason) {
    return new CutoffCheck(Optional.of(reason), tenant, records);
  }

  List<Revision> revisions(EventStore store) {
    return records.stream().map(
        each -> store.requestProposals().revision(tenant, Subject.NOTE, each.kind().name(each.key()), each.sequence()))
        .toList();
  }
}
