package io.spike.nexus.subject;

import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.Principal;
import io.spike.nexus.issuer.RoleView;
import io.spike.store.policy.IdShape;
import org.jspecify.annotations.Nullable;

/**
 * One way in which a subject can authenticate.
 *
 * @param principal one of its callers, with the groups that it is known to have
 * @param ids the IDs that it can have
 * @param role null for an SVID, or if it does not matter
 * @param hasUnknownGroups whether it may be in further groups of its issuer
 * @param doubt why it may not be the subject's, as a clause; empty if it is
 * @param rejection why it cannot authenticate now, as a clause; empty if it can
 */
public record SubjectIdentity(Relation relation, Principal principal, IdShape ids, @Nullable RoleView role,
    boolean hasUnknownGroups,
    String doubt, String rejection) {

  static final String BLOCKED = "the login is blocked";

  /** How the IDs relate to the subject. */
  public enum Relation {
    /** They are the subject's alone. */
    OWN,
    /** The subject has one of them, which others can have too. */
    SHARED,
    /** They are the IDs that members of the group can have. */
    ANY_MEMBER,
    /** It is the ID of a member who has logged in. */
    KNOWN_MEMBER
  }

  /** One caller, with only the groups that it has. */
  public static SubjectIdentity of(Principal caller, boolean isBlocked) {
    return new SubjectIdentity(Relation.OWN, caller, IdShape.of(caller.toString()), null, false, "",
        isBlocked ? BLOCKED : "");
  }

  /** Whether requests with this ID count as the subject's. */
  public boolean has(String id) {
    return (relation == Relation.OWN || ids.isSingle()) && ids.contains(id);
  }

  /** Whether it could be in a group, as policies name it, although no recent login has shown that. */
  public boolean mayBeIn(String grantee) {
    return hasUnknownGroups && IssuerScopedName.ofGrantee(grantee)
        .filter(group -> role != null && role.issuer().qualify(group.name()).equals(group)
            && role.providesGroup(group.name()))
        .isPresent();
  }

  SubjectIdentity withBlockedId() {
    return new SubjectIdentity(relation, principal, ids, role, hasUnknownGroups, doubt, DenialReason.ID_BLOCKED.code());
  }

  SubjectIdentity doubted(String reason) {
    return new SubjectIdentity(relation, principal, ids, role, hasUnknownGroups, reason, rejection);
  }

  /** A member counts with the groups of its last login, however old, or no answer about a group could be certain. */
  SubjectIdentity asKnownMember() {
    return new SubjectIdentity(Relation.KNOWN_MEMBER, principal, ids, role, false, doubt, rejection);
  }
}
