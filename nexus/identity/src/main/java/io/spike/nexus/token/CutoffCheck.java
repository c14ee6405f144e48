package io.spike.nexus.token;

import io.spike.api.IssuerRole;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.store.EventStore;
import io.spike.store.entry.Subject;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Revision;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The result of comparing a token's cutoffs with those in this node's state.
 *
 * @param invalidReason empty if none revokes it
 * @param records those that it depends on, all in {@code tenant}
 * @param wider the cutoffs of the token's SPIFFE ID and CI project, if it has a login
 */
record CutoffCheck(Optional<String> invalidReason, int tenant, List<StoredRecord<?>> records,
    List<StoredCutoff> wider) {

  static final String ROLE_REMOVED_REASON = DenialReason.TOKEN_ROLE_REMOVED.code();

  static CutoffCheck of(Token token, EventStore store, IssuerRegistry issuers) throws TenantClosedException {
    Credential.Login login = token.login();
    StoredCutoff identity = StoredCutoff.read(store, token.id(), token.tenant(), login);
    List<StoredCutoff> wider = widerCutoffs(token, store);
    CutoffCheck passed = new CutoffCheck(Optional.empty(), identity.tenant(), List.of(identity.record()), wider);
    if (identity.value().revokes(token.cutoffs().identity())
        || wider.stream().anyMatch(cutoff -> cutoff.record().value().isPresent()
            && cutoff.value().time() >= token.issuedAt())) {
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
    passed = new CutoffCheck(Optional.empty(), identity.tenant(), List.of(identity.record(), roles), wider);
    return roles.value().orElse(List.of()).stream()
        .anyMatch(status -> status.role().equals(role.name()) && status.cutoff().revokes(token.cutoffs().role()))
            ? passed.failing(DenialReason.TOKEN_GROUP_LOST.code())
            : passed;
  }

  /** A token repeats only the cutoff of its own login, so these are compared with its time of issue. */
  private static List<StoredCutoff> widerCutoffs(Token token, EventStore store) throws TenantClosedException {
    Credential.Login login = token.login();
    if (login == null) {
      return List.of();
    }
    List<StoredCutoff> found = new ArrayList<>(List.of(StoredCutoff.read(store, token.id())));
    List<String> names = CiService.namesOf(login.subject());
    for (String name : names.subList(1, names.size())) {
      found.add(StoredCutoff.read(store, new IssuerScopedName(token.tenant(), login.issuer(), name)));
    }
    return found;
  }

  private CutoffCheck failing(String reason) {
    return new CutoffCheck(Optional.of(reason), tenant, records, wider);
  }

  List<Revision> revisions(EventStore store) {
    return Stream.concat(records.stream().map(each -> revision(store, tenant, each)),
        wider.stream().map(each -> revision(store, each.tenant(), each.record()))).toList();
  }

  private static Revision revision(EventStore store, int tenant, StoredRecord<?> record) {
    return store.requestProposals().revision(tenant, Subject.NOTE, record.kind().name(record.key()), record.sequence());
  }
}
