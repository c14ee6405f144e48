package io.spike.nexus.issuer;

import io.spike.api.IssuerRole;
import io.spike.store.metadata.RoleStatus;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.proposal.Mutation;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Works out what one JWT changes in the records of its account's subjects. For one attempt; not thread-safe. */
final class RoleStatusUpdate {

  private final TrustedIssuer.Identity login;
  private final List<IssuerRole> roles;
  private final Instant newestLogin;
  private final long now;
  private final Draft own;
  private final List<Draft> ofAccount = new ArrayList<>();
  private final List<Draft> reassigned = new ArrayList<>();

  /** One subject's record. */
  private final class Draft {

    private final StoredRecord<List<RoleStatus>> stored;
    private final SortedMap<String, RoleStatus> byRole = new TreeMap<>();
    private boolean isChanged;

    Draft(StoredRecord<List<RoleStatus>> stored) {
      this.stored = stored;
      stored.value().orElse(List.of()).forEach(status -> byRole.put(status.role(), status));
    }

    /** Returns whether that is a new loss, which revokes the subject's tokens of the role. */
    boolean adopt(RoleStatus target) {
      RoleStatus old = byRole.get(target.role());
      Instant lostAt = old == null || target.lostAt().isAfter(old.lostAt()) ? target.lostAt() : old.lostAt();
      boolean isNewLoss = lostAt.isAfter(old == null ? Instant.EPOCH : old.lostAt())
          || (target.isLost() && (old == null || !old.isLost()));
      if (old == null || isNewLoss || old.isLost() != target.isLost()) {
        TokenCutoff cutoff = old == null ? TokenCutoff.NONE : old.cutoff();
        byRole.put(target.role(), new RoleStatus(target.role(), target.isLost(), target.changedAt(), lostAt,
            isNewLoss ? cutoff.next(now) : cutoff));
        isChanged = true;
      }
      return isNewLoss;
    }
  }

  /**
   * @param roles all roles of the issuer
   * @param newestLogin the newest JWT with which the person is known to have logged in
   * @param now nanoseconds since 1970
   */
  RoleStatusUpdate(TrustedIssuer.Identity login, List<IssuerRole> roles, StoredRecord<List<RoleStatus>> ofLogin,
      Instant newestLogin, long now) {
    this.login = login;
    this.roles = roles;
    this.newestLogin = newestLogin;
    this.now = now;
    this.own = new Draft(ofLogin);
    ofAccount.add(own);
  }

  /** @param isReassigned whether another account has taken the subject, and so decides about it from then on */
  void addEarlierSubject(StoredRecord<List<RoleStatus>> record, boolean isReassigned) {
    (isReassigned ? reassigned : ofAccount).add(new Draft(record));
  }

  /**
   * Applies the JWT, and returns the cutoff for the login's token.
   *
   * @throws InvalidJwtException if the JWT is older than a loss of the login's own role
   */
  TokenCutoff apply() throws InvalidJwtException {
    String role = login.role().name();
    Map<String, Boolean> hasGroupsByRole = new HashMap<>(login.roles().hasGroupsByRole());
    boolean canBeLost = !login.role().boundClaims().isEmpty();
    if (canBeLost && known(role) != null) {
      // The role has accepted the JWT, even if that otherwise shows nothing.
      hasGroupsByRole.put(role, true);
    }
    hasGroupsByRole.forEach(this::applyTo);
    RoleStatus status = canBeLost ? own.byRole.get(role) : null;
    if (status != null && (status.isLost() || login.roles().issuedAt().isBefore(status.lostAt()))) {
      throw new InvalidJwtException("a newer JWT of this login lacked the group that the role binds; get a new JWT")
          .withValidSignature(login.subject());
    }
    return status == null ? TokenCutoff.NONE : status.cutoff();
  }

  /** Ends only roles that the account is known to hold, so that an outsider's rejected JWT writes nothing. */
  void applyLosses() {
    login.roles().hasGroupsByRole().forEach((role, hasGroups) -> {
      RoleStatus known = known(role);
      if (!hasGroups && known != null && !known.isLost() && !known.equals(target(role, false))) {
        applyTo(role, false);
      }
    });
  }

  private void applyTo(String role, boolean hasGroups) {
    RoleStatus target = target(role, hasGroups);
    if (target != null) {
      boolean isNewLoss = own.adopt(target);
      ofAccount.forEach(draft -> draft.adopt(target));
      if (isNewLoss && target.isLost()) {
        reassigned.forEach(draft -> draft.adopt(target));
      }
    }
  }

  /** The account's newest status; null if it has none. */
  private @Nullable RoleStatus known(String role) {
    List<RoleStatus> all = ofAccount.stream().flatMap(draft -> Stream.ofNullable(draft.byRole.get(role))).toList();
    Instant lostAt = all.stream().map(RoleStatus::lostAt).max(Comparator.naturalOrder()).orElse(Instant.EPOCH);
    return all.stream().max(Comparator.comparing(RoleStatus::changedAt).thenComparing(RoleStatus::isLost))
        .map(newest -> new RoleStatus(role, newest.isLost(), newest.changedAt(), lostAt, TokenCutoff.NONE))
        .orElse(null);
  }

  /** The account's status after this JWT, without a cutoff; null if there is nothing to record. */
  private @Nullable RoleStatus target(String role, boolean hasGroups) {
    RoleStatus known = known(role);
    Instant issuedAt = login.roles().issuedAt();
    if (issuedAt.isBefore(newestLogin)
        || (known != null && (known.isLost() != hasGroups || issuedAt.isBefore(known.changedAt())))) {
      return known;
    }
    // A machine may have a new subject for each login, so its gains alone are not worth an entry.
    if (known == null && hasGroups && !login.roles().isPerson()
        && !login.roles().hasGroupsByRole().containsValue(false)) {
      return null;
    }
    Instant earlierLoss = known == null ? Instant.EPOCH : known.lostAt();
    return new RoleStatus(role, !hasGroups, issuedAt, hasGroups ? earlierLoss : issuedAt, TokenCutoff.NONE);
  }

  /** None if the JWT has changed nothing. The tokens of a deleted role are invalid anyway, so its status is dropped. */
  List<Mutation> mutations() {
    Set<String> names = roles.stream().map(IssuerRole::name).collect(Collectors.toSet());
    return Stream.concat(ofAccount.stream(), reassigned.stream()).filter(draft -> draft.isChanged)
        .map(draft -> draft.stored
            .replace(draft.byRole.values().stream().filter(status -> names.contains(status.role())).toList(), ""))
        .toList();
  }
}
