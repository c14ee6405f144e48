package io.spike.nexus.token;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.CiService;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.TrustedIssuer;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.nexus.log.RecordUpdater;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.nexus.log.RecordUpdater.Plan;
import io.spike.nexus.token.TokenSigner.Form;
import io.spike.raft.model.UnavailableException;
import io.spike.store.EventStore;
import io.spike.store.cluster.FeatureLevel;
import io.spike.store.crypto.Crypto;
import io.spike.store.entry.Subject;
import io.spike.store.log.LogState;
import io.spike.store.metadata.EntryLifetime;
import io.spike.store.metadata.RecordKind;
import io.spike.store.metadata.StoredRecord;
import io.spike.store.metadata.TokenCutoff;
import io.spike.store.metadata.TokenExpiry;
import io.spike.store.proposal.Revision;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues, validates, renews and revokes Vault-style bearer tokens on every node. A token is authenticated by a key that
 * all nodes share, so a login writes nothing, and the log holds a token's hash only once it is renewed or revoked.
 * {@link TokenRevocations} revokes all tokens of an identity. Thread-safe.
 */
public final class Tokens {

  /** The maximum TTL, including renewals. */
  public static final Duration MAX_TTL = Duration.ofHours(24);

  private static final String EXPIRED_REASON = DenialReason.TOKEN_EXPIRED.code();
  private static final Duration SVID_LOGIN_WAIT = Duration.ofSeconds(1);
  private static final int SYSTEM = 0;

  private final EventStore store;
  private final TokenSigner signer;
  private final LogReader reader;
  private final RecordUpdater updater;
  private final IssuerRegistry issuers;
  private final GroupDirectory groups;
  private final InstantSource clock;
  private final Duration defaultTtl;

  /** @param defaultTtl the TTL from login or renewal, at most {@link #MAX_TTL} */
  public Tokens(EventStore store, LogReader reader, LogWriter writer, IssuerRegistry issuers, InstantSource clock,
      Duration defaultTtl) {
    this.store = store;
    this.signer = new TokenSigner(store);
    this.reader = reader;
    this.updater = new RecordUpdater(store, writer);
    this.issuers = issuers;
    this.groups = new GroupDirectory(store, writer, issuers);
    this.clock = clock;
    this.defaultTtl = defaultTtl;
  }

  /** Whether the text has the format of a token. */
  public static boolean isToken(String text) {
    return Form.TOKEN.matches(text);
  }

  /**
   * A token and its claims; the text is a secret.
   *
   * @param accessor empty for a batch token
   */
  public record IssuedToken(String text, String accessor, Token token) {

    /** Omits the text. */
    @Override
    public String toString() {
      return "IssuedToken[" + token.id() + "]";
    }
  }

  /**
   * The lifetime that is requested for a token. Durations are nanoseconds.
   *
   * @param ttl until it expires unless renewed; 0 for the default, which is also the maximum
   * @param maxTtl until it expires however often it is renewed; 0 for {@link #MAX_TTL}, which is also the maximum
   */
  public record Lifetime(Token.Type type, long ttl, long maxTtl) {}

  /**
   * Issues a token to a caller that presented an SVID. Such a login needs no quorum, but a node that has missed the latest
   * cutoff would issue a token that is already revoked, so it briefly tries to catch up.
   */
  public IssuedToken issueToSvid(Credential caller, Lifetime requested) throws Exception {
    try {
      reader.catchUp(Instant.now().plus(SVID_LOGIN_WAIT));
    } catch (UnavailableException _) {
      // At worst, the client has to log in again.
    }
    return issue(caller, requested, Token.UNLIMITED);
  }

  /** The same for a login, whose request was not authorized as the SVID's ID if that is a JWT-SVID. */
  public IssuedToken logInWithSvid(Call call, Credential svid, Lifetime requested) throws Exception {
    IssuedToken issued = issueToSvid(svid, requested);
    // Afterwards, because issuing stores nothing and has caught this node up.
    call.permissions().requireNotBlocked(svid);
    return issued;
  }

  /** Issues a token under the cutoff that this node has for {@code caller}, and none for its role. */
  public IssuedToken issue(Credential caller, Lifetime requested, long maxExpiresAt) throws TenantClosedException {
    return issue(caller, requested, maxExpiresAt, new Token.Cutoffs(currentCutoff(caller), TokenCutoff.NONE));
  }

  /** The cutoff for a new token of {@code caller}, in this node's state. */
  public TokenCutoff currentCutoff(Credential caller) throws TenantClosedException {
    return StoredCutoff.read(store, caller.id(), caller.tenant(), caller.login()).value();
  }

  /**
   * When the tokens of this ID that have no login were last revoked, by the revoking node's clock and in this node's
   * state. Empty also once compaction has removed the cutoff, a day after the last of those tokens expired.
   */
  public Optional<Instant> revokedUntil(SpiffeId id) {
    return StoredCutoff.read(store, id).time();
  }

  /** The same for all tokens of a login, whose cutoff is permanent. Empty also if its tenant is sealed or erased. */
  public Optional<Instant> revokedUntil(IssuerScopedName login) {
    try {
      return StoredCutoff.read(store, login).time();
    } catch (TenantClosedException _) {
      return Optional.empty();
    }
  }

  /** The time of issue up to which the login's JWTs are refused, in this node's state. */
  public Optional<Instant> jwtsRefusedUntil(IssuerScopedName login) throws TenantClosedException {
    List<Instant> cutoffs = new ArrayList<>();
    for (String name : CiService.namesOf(login.name())) {
      StoredCutoff.read(store, RecordKind.JWT_CUTOFF, new IssuerScopedName(login.tenant(), login.issuer(), name)).time()
          .ifPresent(cutoffs::add);
    }
    return cutoffs.stream().max(Instant::compareTo);
  }

  /**
   * Issues a token with the identity and restriction of {@code caller}. It can be renewed for {@link #MAX_TTL} at most,
   * unless it is a periodic token straight from a login through an issuer, whose removal would revoke it.
   *
   * @param maxExpiresAt a further limit for renewals, in nanoseconds since 1970
   */
  public IssuedToken issue(Credential caller, Lifetime requested, long maxExpiresAt, Token.Cutoffs cutoffs) {
    return issue(caller, requested, maxExpiresAt, cutoffs, tracksAncestry() ? Ancestry.NONE : Ancestry.UNTRACKED);
  }

  private IssuedToken issue(Credential caller, Lifetime requested, long maxExpiresAt, Token.Cutoffs cutoffs,
      Ancestry ancestry) {
    long now = Clocks.nanos(clock);
    boolean unlimited = requested.maxTtl() == 0 && requested.type() == Token.Type.PERIODIC
        && (caller.method() == Credential.Method.ISSUER_JWT || caller.method() == Credential.Method.SECRET_ID);
    long maxTtl = requested.maxTtl() > 0 ? Math.min(requested.maxTtl(), MAX_TTL.toNanos()) : MAX_TTL.toNanos();
    long end = unlimited ? maxExpiresAt : Math.min(maxExpiresAt, now + maxTtl);
    long expiresAt = Math.min(now + grantedTtl(requested.ttl()), end);
    Token token = new Token(caller.id(), caller.tenant(), now, expiresAt,
        requested.type() == Token.Type.BATCH ? expiresAt : end,
        requested.type(), caller.login(), cutoffs, ancestry);
    String text = signer.sign(token);
    return new IssuedToken(text, accessorOf(text, token), token);
  }

  /** Whether all nodes can read a token that names its ancestors. */
  private boolean tracksAncestry() {
    return store.state().requireCluster().featureLevel() >= FeatureLevel.TOKEN_ANCESTRY;
  }

  /**
   * Issues another token to {@code caller}, within the limits of its own token and of that token's role.
   *
   * @param parent the caller's token, if it sent one
   * @param isOrphanRequested whether the caller requests a token that outlasts its own
   * @return empty if {@code parent} is no longer valid
   * @throws CreationDeniedException if the role of {@code parent} does not allow token creation
   */
  public Optional<IssuedToken> createChild(Credential caller, Optional<String> parent, Lifetime requested,
      boolean isOrphanRequested) throws Exception {
    if (parent.isEmpty()) {
      return Optional.of(issueToSvid(caller, requested));
    }
    ValidToken valid = findValid(parent.get()).orElse(null);
    if (valid == null) {
      return Optional.empty();
    }
    issuers.requireNewTokenAllowed(caller);
    boolean isTracked = tracksAncestry();
    if (!valid.limits.canCreateTokens(/* byDefault= */ !isTracked)) {
      throw new CreationDeniedException();
    }
    Ancestry ancestry = isTracked ? ancestryOfChild(parent.get(), valid, isOrphanRequested) : Ancestry.UNTRACKED;
    // The parent's cutoffs, so that a revocation since the check above ends the child too.
    return Optional
        .of(issue(caller, new Lifetime(requested.type(), valid.limits.capTtl(requested.ttl()), requested.maxTtl()),
            requireTimeLeft(valid.token), valid.token.cutoffs(), ancestry))
        // Otherwise a forged parent could obtain a child under the key that has just replaced its own.
        .filter(_ -> signer.isCurrentKey(Form.TOKEN.keyVersion(parent.get())));
  }

  private static Ancestry ancestryOfChild(String text, ValidToken parent, boolean isOrphanRequested) throws Failure {
    if (isOrphanRequested) {
      throw Failure.badRequest("a token cannot create an orphan, which would survive its revocation; create a child"
          + " instead, log in again, or send the request with an SVID and no token");
    }
    if (parent.token.ancestry().ancestors().size() >= Ancestry.MAX_DEPTH) {
      throw Failure.badRequest("a token can have at most " + Ancestry.MAX_DEPTH
          + " ancestors; create it with a token that is nearer to the login");
    }
    return parent.token.ancestry().with(new Ancestry.Ancestor(hash(text), parent.issued.expiresAt()));
  }

  /** Returns the token's limit for renewals, which a change of its role can move into the past. */
  private long requireTimeLeft(Token token) throws Failure {
    if (token.maxExpiresAt() <= Clocks.nanos(clock)) {
      throw Failure.badRequest("the token is past its role's maximum TTL; log in again");
    }
    return token.maxExpiresAt();
  }

  /** The TTL granted for a requested TTL, in nanoseconds; 0 requests the default. */
  public long grantedTtl(long requested) {
    return requested <= 0 ? defaultTtl.toNanos() : Math.min(requested, defaultTtl.toNanos());
  }

  /** The claims of a currently valid token; otherwise empty. Reflects every revocation acknowledged by any node. */
  public Optional<Token> find(String text) throws Exception {
    return findValid(text).map(ValidToken::token);
  }

  /**
   * A valid token.
   *
   * @param issued its claims
   * @param token the same with its current expiry, and the limit for renewals that its role allows now
   */
  private record ValidToken(Token issued, Token token, RoleLimits limits) {}

  private Optional<ValidToken> findValid(String text) throws Exception {
    catchUpWithKeyOf(text);
    Token issued = parse(text).orElse(null);
    if (issued == null) {
      return Optional.empty();
    }
    catchUp();
    TokenValidity validity = new TokenValidity(issued, text);
    Token current = issued.withExpiresAt(validity.expiresAt());
    return validity.invalidReason().isPresent()
        ? Optional.empty()
        : limits(current)
            .map(limits -> new ValidToken(issued, current.withMaxExpiresAt(limits.maxExpiry(current)), limits));
  }

  /** Describes a token that {@link #find} or {@link #renew} has returned for this text. */
  public TokenDetails describe(String text, Token token) throws TenantClosedException {
    Credential.Login login = token.login();
    Map<String, String> metadata = login == null || !token.isOrphan()
        ? Map.of()
        : issuers.find(token.tenant(), login.issuer()).flatMap(issuer -> issuer.role(login.role(), token.id())
            .map(role -> Map.of(issuer.definition().isAppRole() ? "role_name" : "role", role.name()))).orElse(Map.of());
    return new TokenDetails(token, accessorOf(text, token), creationTtl(text), changedAt(record(hash(text))), metadata);
  }

  /** The accessor of a token that this cluster issued, valid or not; empty for a batch token or any other text. */
  public String accessorOf(String text) {
    return parse(text).map(token -> accessorOf(text, token)).orElse("");
  }

  private String accessorOf(String text, Token token) {
    return token.type() == Token.Type.BATCH ? "" : signer.accessorOf(text).orElse("");
  }

  /** The token that has this accessor, valid or not. */
  Optional<String> tokenOf(String accessor) throws Exception {
    if (Form.ACCESSOR.keyVersion(accessor) > store.compromisedKeys().tokenKeyVersion()) {
      catchUp();
    }
    return signer.tokenOf(accessor);
  }

  /**
   * A time by which the token with this accessor had ended, in this node's state; empty while it is valid. It is the
   * current time if the log does not show an earlier one.
   */
  public OptionalLong endedBy(String accessor) throws TenantClosedException {
    String text = signer.tokenOf(accessor).orElse("");
    Token token = parse(text).orElse(null);
    if (token == null) {
      return OptionalLong.of(Clocks.nanos(clock));
    }
    if (new TokenValidity(token, text).invalidReason().isEmpty()) {
      return OptionalLong.empty();
    }
    StoredRecord<TokenExpiry> stored = record(hash(text));
    // Without a record, the token may have had renewals that compaction has removed.
    long end = stored.value()
        .map(expiry -> expiry.expiresAt() == 0 ? changedAt(stored).orElse(Token.UNLIMITED) : expiry.expiresAt())
        .orElse(token.maxExpiresAt());
    return OptionalLong.of(Math.min(end, Clocks.nanos(clock)));
  }

  private OptionalLong changedAt(StoredRecord<TokenExpiry> stored) {
    return stored.value().flatMap(_ -> store.log().entry(stored.sequence()))
        .map(entry -> OptionalLong.of(entry.header().leaderTime())).orElse(OptionalLong.empty());
  }

  /** Empty if the token's role no longer exists, or its login was blocked. */
  private Optional<RoleLimits> limits(Token token) throws TenantClosedException {
    Credential.Login login = token.login();
    return login == null
        ? Optional.of(RoleLimits.NONE)
        : issuers.find(token.tenant(), login.issuer()).filter(issuer -> !isRevokedByBlock(issuer, token))
            .flatMap(issuer -> issuer.role(login.role(), token.id()))
            .map(RoleLimits::of);
  }

  /** Waits until this node knows every acknowledged renewal and revocation. */
  public void catchUp() throws Exception {
    reader.catchUp(Call.deadlineFromNow());
  }

  /** Catches up if another node may have issued the token under a key that this node does not have yet. */
  public void catchUpWithKeyOf(String text) throws Exception {
    if (Form.TOKEN.keyVersion(text) > store.compromisedKeys().tokenKeyVersion()) {
      catchUp();
    }
  }

  /** The credential of a token that this cluster issued, valid or not. */
  public Optional<Credential> credential(String text) {
    return parse(text).map(token -> new Credential(token.id(), Credential.Method.TOKEN, token.tenant(), token.login(),
        new TokenValidity(token, text), new TokenGroups(store, groups, token)));
  }

  /** A request checks its token several times, but only a new log entry can renew or revoke it. Thread-safe. */
  private final class TokenValidity implements Credential.Validity {

    private final Token token;
    private final String hash;
    private final int keyVersion;
    private volatile @Nullable Lookup cachedLookup;
    private volatile @Nullable CutoffLookup cachedCutoff;

    /**
     * @param records the token's own, and those of its ancestors
     * @param ancestorsExpireAt the earliest expiry among its ancestors
     */
    private record Lookup(LogState state, List<StoredRecord<TokenExpiry>> records, long expiresAt,
        long ancestorsExpireAt) {}

    /** Separate, because it fails in a sealed tenant, where an expired token is still reported as such. */
    private record CutoffLookup(LogState state, CutoffCheck check) {}

    TokenValidity(Token token, String text) {
      this.token = token;
      this.hash = hash(text);
      this.keyVersion = Form.TOKEN.keyVersion(text);
    }

    /** 0 if it was revoked. */
    long expiresAt() {
      return lookUp().expiresAt;
    }

    @Override
    public Optional<String> invalidReason() throws TenantClosedException {
      if (!signer.isCurrentKey(keyVersion)) {
        return Optional.of("all tokens were revoked after a compromise");
      }
      Lookup lookup = lookUp();
      if (hasPassed(lookup.expiresAt)) {
        return Optional.of(lookup.expiresAt == 0 ? DenialReason.TOKEN_REVOKED.code() : EXPIRED_REASON);
      }
      // An ancestor's revocation is kept until that token has expired, which ends its children too.
      if (!token.isOrphan() && hasPassed(lookup.ancestorsExpireAt)) {
        return Optional.of(DenialReason.TOKEN_ANCESTOR_ENDED.code());
      }
      Optional<String> reason = invalidLoginReason(token);
      return reason.isPresent() ? reason : checkCutoffs().invalidReason();
    }

    @Override
    public List<Revision> revisions() throws TenantClosedException {
      return Stream.concat(
          lookUp().records.stream().map(each -> store.requestProposals().revision(SYSTEM, Subject.NOTE,
              RecordKind.TOKEN.name(each.key()), each.sequence())),
          checkCutoffs().revisions(store).stream()).toList();
    }

    @SuppressWarnings("ReferenceEquality") // every applied entry publishes a new state
    private CutoffCheck checkCutoffs() throws TenantClosedException {
      LogState state = store.state();
      CutoffLookup lookup = cachedCutoff;
      if (lookup == null || lookup.state != state) {
        lookup = new CutoffLookup(state, CutoffCheck.of(token, store, issuers));
        cachedCutoff = lookup;
      }
      return lookup.check;
    }

    @SuppressWarnings("ReferenceEquality") // every applied entry publishes a new state
    private Lookup lookUp() {
      LogState state = store.state();
      Lookup lookup = cachedLookup;
      if (lookup == null || lookup.state != state) {
        List<StoredRecord<TokenExpiry>> records = new ArrayList<>(List.of(record(hash)));
        long ancestorsExpireAt = Token.UNLIMITED;
        for (Ancestry.Ancestor ancestor : token.ancestry().ancestors()) {
          records.add(record(ancestor.hash()));
          ancestorsExpireAt = Math.min(ancestorsExpireAt, expiry(records.getLast(), ancestor.expiresAt()));
        }
        lookup = new Lookup(state, records, expiry(records.getFirst(), token.expiresAt()), ancestorsExpireAt);
        cachedLookup = lookup;
      }
      return lookup;
    }
  }

  private static long expiry(StoredRecord<TokenExpiry> stored, long asIssued) {
    return stored.value().map(TokenExpiry::expiresAt).orElse(asIssued);
  }

  private Optional<String> invalidLoginReason(Token token) throws TenantClosedException {
    Credential.Login login = token.login();
    if (login == null || limits(token).isPresent()) {
      return Optional.empty();
    }
    return Optional
        .of(issuers.find(token.tenant(), login.issuer()).filter(issuer -> isRevokedByBlock(issuer, token)).isPresent()
            ? DenialReason.TOKEN_LOGIN_BLOCKED.code()
            : CutoffCheck.ROLE_REMOVED_REASON);
  }

  /**
   * The leader removes a revocation soon after the token has expired by its own clock, so that clock counts if this
   * node's is far behind. Log time alone would not do, because it never returns from a wrong jump.
   */
  private boolean hasPassed(long expiresAt) {
    LogState state = store.state();
    long margin = EntryLifetime.MARGIN_NANOS;
    return expiresAt <= Clocks.nanos(clock) || (expiresAt <= state.logTime() - margin
        && expiresAt <= store.log().entryAtOrAfter(state.sequence()).header().leaderTime() - margin);
  }

  private static boolean isRevokedByBlock(TrustedIssuer issuer, Token token) {
    return token.login() != null && issuer.isRevoked(token.login().subject(), Clocks.instant(token.issuedAt()));
  }

  /** The claims of a token that this cluster issued, valid or not; empty for a non-canonical encoding. */
  public Optional<Token> parse(String text) {
    return signer.parse(text);
  }

  /** Why a token that this cluster issued is no longer valid, for the audit log. */
  public String invalidReason(String text) throws TenantClosedException {
    Optional<Token> token = parse(text);
    return token.isEmpty()
        ? EXPIRED_REASON
        : new TokenValidity(token.get(), text).invalidReason().orElse(EXPIRED_REASON);
  }

  /** The TTL that a token was created with, nanoseconds; 0 for any other text. */
  private long creationTtl(String text) {
    return parse(text).map(token -> token.expiresAt() - token.issuedAt()).orElse(0L);
  }

  private StoredRecord<TokenExpiry> record(String hash) {
    return store.metadata().read(SYSTEM, RecordKind.TOKEN, hash);
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Crypto.sha256(text.getBytes(US_ASCII)));
  }

  /**
   * Renews a token, within its maximum TTL and the current limits of its role; empty if it is no longer valid.
   *
   * @param requested the new TTL, nanoseconds; 0 for the one that it was created with, which a periodic token always gets
   */
  public Optional<Token> renew(Call call, String text, long requested) throws Exception {
    return renew(call, Cause.request(call), text, requested);
  }

  Optional<Token> renew(Call call, Cause cause, String text, long requested) throws Exception {
    Optional<ValidToken> valid = findValid(text);
    if (valid.isEmpty()) {
      return Optional.empty();
    }
    Token token = valid.get().token;
    RoleLimits limits = valid.get().limits;
    if (token.type() == Token.Type.BATCH) {
      throw Failure.badRequest("batch tokens cannot be renewed");
    }
    if (limits.isBatch()) {
      throw Failure.badRequest("the token's role allows only batch tokens, which cannot be renewed; log in again");
    }
    long ttl = requested == 0 || token.type() == Token.Type.PERIODIC ? creationTtl(text) : requested;
    long expiresAt = Math.min(Clocks.nanos(clock) + grantedTtl(limits.capTtl(ttl)), requireTimeLeft(token));
    return writeExpiry(call, cause, text, expiresAt) ? Optional.of(token.withExpiresAt(expiresAt)) : Optional.empty();
  }

  /** Revokes a token, and so its children, on all nodes; an invalid token stays invalid. */
  public void revoke(Call call, String text) throws Exception {
    revoke(call, Cause.request(call), text);
  }

  void revoke(Call call, Cause cause, String text) throws Exception {
    if (mayStillWork(text)) {
      if (parse(text).filter(token -> token.type() == Token.Type.BATCH).isPresent()) {
        throw Failure.badRequest("batch tokens cannot be revoked");
      }
      writeExpiry(call, cause, text, 0);
    }
  }

  /** An expiry is not final: this node's clock may be ahead, or a renewal may be about to commit. */
  private boolean mayStillWork(String text) throws Exception {
    try {
      return find(text).isPresent()
          || (parse(text).filter(token -> token.maxExpiresAt() > Clocks.nanos(clock) - MAX_TTL.toNanos()).isPresent()
              && List.of(EXPIRED_REASON, DenialReason.TOKEN_ANCESTOR_ENDED.code()).contains(invalidReason(text)));
    } catch (TenantClosedException _) {
      // Its issuer cannot be read while the tenant is sealed, but the revocation is stored in the system tenant.
      return parse(text).isPresent();
    }
  }

  /** Without its record, a token has the expiry that it was issued with, so the record must outlast that too. */
  private EntryLifetime recordLifetime(String text, long expiresAt) {
    Token issued = parse(text).orElseThrow();
    long end = Math.max(issued.expiresAt(), expiresAt);
    return new EntryLifetime(end, Math.max(issued.expiresAt() - issued.issuedAt(), end - Clocks.nanos(clock)));
  }

  /** Returns false if the token was revoked meanwhile, which is irreversible. */
  private boolean writeExpiry(Call call, Cause cause, String text, long expiresAt) throws Exception {
    return updater.update(cause, () -> {
      StoredRecord<TokenExpiry> old = record(hash(text));
      return old.value().filter(stored -> stored.expiresAt() == 0).isPresent()
          ? Plan.unchanged(expiresAt == 0)
          : new Plan<>(true, List.of(old.replace(new TokenExpiry(expiresAt), "", recordLifetime(text, expiresAt))),
              view -> new LogWriter.Authorized(SYSTEM, call.permissions().authorize(view), expiresAt == 0));
    }).value();
  }
}
