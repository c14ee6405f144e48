package io.spike.nexus.subject;

import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.IssuerView;
import io.spike.nexus.issuer.RoleView;
import io.spike.store.policy.IdShape;
import java.util.Optional;
import java.util.stream.Stream;

/** Decides whether a new or changed role would give others an ID that a grant names. For one request; not thread-safe. */
public record RoleOwnership(RoleView role, Optional<RoleView> before) {
  /** @param granted the IDs of a grant to this subject */
  public boolean inherits(SubjectName subject, IdShape granted) {
    if (!role.ids().overlaps(granted)) {
      return false;
    }
    boolean isNew = before.filter(old -> old.ids().overlaps(granted)).isEmpty();
    return switch (subject) {
      // A grant to a SPIFFE ID is for everyone who has it, and a group's does not depend on the ID.
      case SubjectName.Id _,SubjectName.Group _ -> false;
      case SubjectName.Holder _,SubjectName.AtAnyIssuer _ -> isNew;
      case SubjectName.LoginRole(IssuerScopedName name) -> isNew && !name.equals(role.issuer().qualify(role.name()));
      case SubjectName.Login(IssuerScopedName name) ->
        name.equals(role.issuer().qualify(name.name())) ? !isOwnLogin(name.name(), granted, isNew) : isNew;
    };
  }

  private boolean isOwnLogin(String name, IdShape granted, boolean isNew) {
    IssuerView issuer = role.issuer();
    if (issuer.definition().isAppRole()) {
      return !isNew || role.name().equalsIgnoreCase(name);
    }
    LoginClaims claims = LoginClaims.of(issuer, name).withOnlyAccount();
    Optional<String> own = claims.ownId(role);
    if (own.isPresent()) {
      return !isNew || granted.contains(own.get());
    }
    // The number behind an address or a project is unknown after a tenant move, but no other login can have it.
    boolean isNumbered = claims.values().keySet().stream().noneMatch(role::buildsIdFrom)
        && Stream.concat(Stream.of(LoginClaims.ACCOUNT).filter(_ -> issuer.namesPeople()),
            issuer.ciService().map(CiService::idClaim).stream()).anyMatch(role::buildsIdFrom);
    return isNumbered || (!isNew && (before.flatMap(claims::ownId).isEmpty()
        || (role.template().contains("{") && role.idsFor(claims.values()).isEmpty())));
  }
}
