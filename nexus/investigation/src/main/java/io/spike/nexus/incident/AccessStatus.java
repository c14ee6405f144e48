package io.spike.nexus.incident;

import io.spike.api.IncidentItem.State;
import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.LoginBlock;
import io.spike.api.text.ShellWord;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.block.IdBlocks;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.token.Tokens;
import io.spike.store.entry.EntryKind;
import io.spike.store.incident.Finding;
import io.spike.store.incident.Finding.Kind;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.metadata.IdBlockChange;
import io.spike.store.metadata.SecretIdCreation;
import io.spike.store.metadata.StoredSecretId;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Tells whether the subject can still authenticate: with its login or SVID, or with the secret IDs and tokens that it got. */
record AccessStatus(ScanContext scan) {

  /** With more, the item advises ending all credentials of their identity. */
  private static final int MAX_REVOKE_COMMANDS = 20;

  Status ofLogin(Item item) {
    IssuerScopedName login = IssuerScopedName.parse(item.finding.name()).orElseThrow();
    String name = login.toString();
    if (!hasKeys(login)) {
      return unavailable(name);
    }
    String detail = "a login of " + scan.subjectName();
    Issuer issuer = issuerOf(login).orElse(null);
    if (issuer == null) {
      return Status.resolved(name, detail, scan.evidence("the login's issuer or role is deleted", 0));
    }
    LoginBlock block = blockOf(issuer, login).orElse(null);
    if (block != null && block.unblockedAt() == null) {
      return Status.resolved(name, detail, scan.evidence("the login is blocked", 0));
    }
    // The secret IDs from before a block stay invalid, but a person's account at the provider is the same.
    long leakedUntil = scan.opening().until() == 0 ? scan.openedAt() : scan.opening().until();
    if (block != null && issuer.isAppRole() && unblockedAt(block) >= leakedUntil) {
      return Status.resolved(name, detail,
          scan.evidence("a block revoked the role's secret IDs and tokens", unblockedAt(block)));
    }
    return Status.exposed(name, scan.subjectName() + (block == null ? " can log in" : " was unblocked, and can log in"),
        "spike auth block " + ShellWord.of(name));
  }

  Status ofSvid(Item item) {
    String id = item.finding.name();
    String detail = "a certificate of " + scan.subjectName();
    if (blockOf(id).filter(IdBlockChange::isBlocked).isPresent()) {
      return Status.resolved(id, detail, scan.evidence("the SPIFFE ID is blocked", 0));
    }
    String block = "spike auth block " + ShellWord.of(Subjects.nameToBlock(scan.opening(), id));
    String withSpire = ", or delete its entry in SPIRE and confirm once its last SVID has expired";
    if (!IdBlocks.canBlock(scan.services().authorizer().principal(SpiffeId.parse(id)))) {
      return Status.exposed(id, detail + "; no block stops this role, so replace the CA and confirm" + withSpire,
          IdBlocks.REPLACE_CA_COMMAND, scan.resolveCommand(item));
    }
    return scan.viewer().scope().isEmpty()
        ? Status.exposed(id, detail + "; block the ID" + withSpire, block)
        : Status.exposed(id, detail + "; have a superuser run '" + block + "'" + withSpire,
            "spire-server entry show -spiffeID " + ShellWord.of(id), "spire-server entry delete -entryID ENTRY",
            scan.resolveCommand(item));
  }

  Status ofSecretIds(Item item) {
    SecretIdRole then = SecretIdRole.of(item.finding, scan.issuers());
    String name = then.login().toString();
    String detail = scan.actorName(item) + " " + (creations(item).isEmpty() ? "read" : "created")
        + " secret IDs of this role";
    Issuer issuer = scan.issuers().current(then.issuer().tenant(), then.issuer().name()).filter(then::isIn)
        .orElse(null);
    List<String> accessors = issuer == null
        ? List.of()
        : scan.issuers().validAccessors(issuer, then.role().id(), each -> isKnown(item, each));
    if (accessors.isEmpty() && canCreateUnseen(item)) {
      return Status.exposed(name,
          detail + "; none is valid, but more can be created until the access of " + scan.subjectName() + " has ended",
          "spike incident get " + scan.idInCommands());
    }
    if (accessors.isEmpty()) {
      // The time comes after the check, because a secret ID may have been revoked during the scan.
      return Status.resolved(name, detail, scan.evidence("none of these secret IDs is valid",
          Math.min(Clocks.nanos(scan.services().clock()), latestExpiry(item, then))));
    }
    String tenant = then.issuer().tenant().isEmpty() ? "" : " --tenant " + then.issuer().tenant();
    return Status.of(State.EXPOSED, name,
        detail + ", and " + accessors.size() + " can still log in; their tokens become an item once they are revoked",
        accessors.size() > MAX_REVOKE_COMMANDS
            ? List.of("spike auth block " + name, "spike auth unblock " + name)
            : accessors.stream().map(accessor -> "spike auth secret-id revoke " + then.issuer().name() + " "
                + then.role().name() + " " + accessor + tenant).toList());
  }

  /** One entry covers the creations of a day. */
  private boolean canCreateUnseen(Item item) {
    return !scan.incident().items(Kind.LOGIN, Kind.SVID).stream().allMatch(Item::isResolved)
        && creations(item).stream().anyMatch(entry -> scan.names().timeOf(entry) + creationPeriod() > scan.now());
  }

  private List<Long> creations(Item item) {
    return item.finding.entries().stream()
        .filter(entry -> scan.names().header(entry).kind() == EntryKind.NOTE_WRITTEN).toList();
  }

  /** A secret ID names only its creator's SPIFFE ID, which colleagues may share. */
  private boolean isKnown(Item item, StoredSecretId.Details secretId) {
    long created = Clocks.nanos(secretId.createdAt());
    return item.finding.accessors().contains(secretId.accessor()) || creations(item).stream().anyMatch(
        entry -> Math.abs(created - scan.names().timeOf(entry)) < creationPeriod()
            && scan.names().descriptor(entry).actor().equals(secretId.createdBy()));
  }

  /** With a margin for the clocks of different nodes. */
  private static long creationPeriod() {
    return SecretIdCreation.PERIOD.plusMinutes(10).toNanos();
  }

  /** Without this, a secret ID that expired years ago would make all later reads of its role count. */
  private long latestExpiry(Item item, SecretIdRole then) {
    List<Long> lifetimes = Stream
        .concat(Stream.of(then.issuer()),
            scan.issuers().laterEntries(then.issuer()).stream().flatMap(entry -> scan.issuers().at(entry).stream()))
        .flatMap(issuer -> issuer.roles().stream()).filter(role -> role.id() == then.role().id())
        .map(role -> role.appRoleOrDefaults().secretIdTtlSeconds()).toList();
    if (lifetimes.contains(0L) || !item.finding.accessors().isEmpty()) {
      return Long.MAX_VALUE;
    }
    long lastCreation = scan.names().timeOf(item.finding.entries().last()) + creationPeriod();
    return lastCreation + Math.min(Long.MAX_VALUE - lastCreation, TimeUnit.SECONDS.toNanos(Collections.max(lifetimes)));
  }

  Status ofTokens(Item item) {
    Status ofIdentity = ofAllTokens(item);
    return item.finding.accessors().isEmpty() ? ofIdentity : ofKnownTokens(item, ofIdentity);
  }

  /** For tokens whose accessors are known, and whose children end with them. */
  private Status ofKnownTokens(Item item, Status ofIdentity) {
    String name = item.finding.name();
    List<String> valid = new ArrayList<>();
    long endedAt = 0;
    for (String accessor : item.finding.accessors()) {
      try {
        OptionalLong end = scan.services().tokens().endedBy(accessor);
        endedAt = Math.max(endedAt, end.orElse(0));
        if (end.isEmpty()) {
          valid.add(accessor);
        }
      } catch (TenantClosedException _) {
        return unavailable(name);
      }
    }
    int count = item.finding.accessors().size();
    String detail = scan.subjectName() + " has " + (count == 1 ? "a token" : count + " tokens") + " of this identity";
    if (valid.isEmpty()) {
      // A revocation of all the identity's tokens may show an earlier end.
      Evidence ofAll = ofIdentity.evidence();
      return Status.resolved(name, detail,
          ofAll != null && ofAll.endedAt() < endedAt ? ofAll : scan.evidence("none of these tokens is valid", endedAt));
    }
    return Status.of(State.EXPOSED, name, detail,
        valid.size() > MAX_REVOKE_COMMANDS
            ? List.of("spike auth revoke-tokens " + ShellWord.of(name))
            : valid.stream().map(accessor -> "spike auth revoke-tokens --accessor " + accessor).toList())
        .withValidAccessors(valid);
  }

  /** The finding's last time is the latest at which such a token can have been issued. */
  private Status ofAllTokens(Item item) {
    String name = item.finding.name();
    long issuedUntil = item.finding.last();
    String detail = scan.subjectName() + " may hold tokens of this identity";
    IssuerScopedName login = name.startsWith("spiffe://") ? null : IssuerScopedName.parse(name).orElseThrow();
    if (login != null && !hasKeys(login)) {
      return unavailable(name);
    }
    Issuer issuer = login == null ? null : issuerOf(login).orElse(null);
    LoginBlock block = login == null || issuer == null ? null : blockOf(issuer, login).orElse(null);
    boolean usesJwts = issuer != null && !issuer.isAppRole();
    long revoked = login != null && usesJwts
        ? revokedWithJwtsAt(login, issuedUntil)
        : LongStream
            .of(tokensRevokedAt(name, login), block == null ? 0 : unblockedAt(block),
                revokedByIdBlockAt(name, issuedUntil))
            .filter(time -> time >= issuedUntil).min().orElse(Long.MAX_VALUE);
    // A subject that presented such a token itself may also have the JWT, and get new tokens with it.
    boolean mayHoldJwt = usesJwts && item.finding.origins().contains(Finding.DIRECT);
    long expiry = mayHoldJwt || (login != null && issuer != null && mayRenewForever(issuer, login))
        ? Long.MAX_VALUE
        : issuedUntil + Tokens.MAX_TTL.toNanos() + ScanContext.CLOCK_SKEW_NANOS;
    if (expiry < Math.min(revoked, scan.now())) {
      return Status.resolved(name, detail,
          new Evidence(Evidence.Kind.TOKENS_EXPIRED, "the tokens have expired", scan.now(), expiry, 0));
    }
    if (revoked != Long.MAX_VALUE) {
      return Status.resolved(name, detail, scan.evidence("the tokens were revoked", revoked));
    }
    if (login != null && (issuer == null || (block != null && block.unblockedAt() == null))) {
      return Status.resolved(name, detail, scan.evidence("the tokens' login is blocked or deleted", scan.now()));
    }
    String command = "spike auth revoke-tokens " + ShellWord.of(name);
    if (!usesJwts) {
      return Status.exposed(name, detail, command);
    }
    return Status.exposed(name, detail + "; an earlier JWT of this login may still get new ones",
        command + " --refuse-earlier-jwts");
  }

  /** 0 if they were never revoked. */
  private long tokensRevokedAt(String name, @Nullable IssuerScopedName login) {
    Tokens tokens = scan.services().tokens();
    return (login == null ? tokens.revokedUntil(SpiffeId.parse(name)) : tokens.revokedUntil(login)).map(Clocks::nanos)
        .orElse(0L);
  }

  /** When a revocation ended both the JWTs of that time and their tokens; {@code Long.MAX_VALUE} if none has. */
  private long revokedWithJwtsAt(IssuerScopedName login, long issuedUntil) {
    long revoked = tokensRevokedAt(login.toString(), login);
    try {
      long refused = scan.services().tokens().jwtsRefusedUntil(login).map(Clocks::nanos).orElse(0L);
      return refused >= issuedUntil && revoked >= refused ? revoked : Long.MAX_VALUE;
    } catch (TenantClosedException _) {
      return Long.MAX_VALUE;
    }
  }

  /**
   * Whether an item's stored evidence still covers its tokens. No token becomes valid again, but the subject may have got
   * later ones, and a JWT logs in again once its block is lifted.
   */
  boolean coversTokens(Item item, Status current) {
    if (!item.finding.accessors().isEmpty()) {
      return current.state() != State.EXPOSED;
    }
    Evidence evidence = item.evidence().orElseThrow();
    boolean acceptsEarlierJwt = current.state() == State.EXPOSED && !item.finding.name().startsWith("spiffe://")
        && IssuerScopedName.parse(item.finding.name()).flatMap(this::issuerOf).filter(issuer -> !issuer.isAppRole())
            .isPresent();
    return !acceptsEarlierJwt && evidence.endedAt() >= item.finding.last()
        + (evidence.kind() == Evidence.Kind.TOKENS_EXPIRED ? Tokens.MAX_TTL.toNanos() : 0);
  }

  /** A token keeps its type when its role changes. */
  private boolean mayRenewForever(Issuer issuer, IssuerScopedName login) {
    return issuer.roles().stream().filter(role -> !issuer.isAppRole() || role.name().equalsIgnoreCase(login.name()))
        .anyMatch(role -> role.maxTtlSeconds() == 0 && wasEverPeriodic(issuer, role));
  }

  private boolean wasEverPeriodic(Issuer issuer, IssuerRole role) {
    for (long entry = issuer.version();; entry = scan.names().header(entry).previousSequence()) {
      IssuerRole then = scan.issuers().at(entry).flatMap(each -> WrittenRole.named(role.name(), each))
          .filter(each -> each.id() == role.id()).orElse(null);
      if (then == null || then.tokenType().equals("periodic")) {
        return then != null;
      }
    }
  }

  private boolean hasKeys(IssuerScopedName login) {
    return scan.store().tenants().number(login.tenant()).filter(scan.names()::hasKeys).isPresent();
  }

  private static Status unavailable(String name) {
    return Status.of(State.UNKNOWN, name, "its issuer's tenant is sealed or erased", List.of());
  }

  /** Empty if nobody can log in as this any more. */
  private Optional<Issuer> issuerOf(IssuerScopedName login) {
    return scan.issuers().current(login.tenant(), login.issuer()).filter(issuer -> !issuer.isAppRole()
        || issuer.roles().stream().anyMatch(role -> role.name().equalsIgnoreCase(login.name())));
  }

  private Optional<IdBlockChange> blockOf(String id) {
    return scan.store().idBlocks().latestChange(id);
  }

  /** Up to when a block has revoked the tokens of a SPIFFE ID; 0 if none has. */
  private long revokedByIdBlockAt(String id, long issuedUntil) {
    return blockOf(id).map(change -> change.isBlocked() ? Math.max(change.time(), issuedUntil) : change.time())
        .orElse(0L);
  }

  private Optional<LoginBlock> blockOf(Issuer issuer, IssuerScopedName login) {
    if (new PersonLogins(scan).isBlocked(login)) {
      return Optional.of(new LoginBlock(login.name(), null));
    }
    return issuer.blocks().stream().filter(block -> block.subject().equalsIgnoreCase(login.name())).findFirst();
  }

  /** 0 while it holds. */
  private static long unblockedAt(LoginBlock block) {
    return AuditTrail.nanos(block.unblockedAt());
  }
}
