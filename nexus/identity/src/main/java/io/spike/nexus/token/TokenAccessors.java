package io.spike.nexus.token;

import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.access.Scope;
import io.spike.nexus.call.Call;
import io.spike.nexus.issuer.IssuerNames;
import io.spike.nexus.log.RecordUpdater.Cause;
import io.spike.store.EventStore;
import java.util.Objects;
import java.util.Optional;

/**
 * Looks up, renews and revokes a token by its accessor. An accessor is no secret, so the caller must have the token's
 * identity, or be allowed to revoke all tokens of that identity. Thread-safe.
 */
public final class TokenAccessors {

  /** For the revocation of a token that is not {@linkplain Token#isRevocableWithChildren tracked}. */
  public static final String CHILDREN_MAY_SURVIVE = "the token was issued below feature level 8, and the tokens that it"
      + " created there stay valid; to end those too, run 'spike auth revoke-tokens' for its identity";

  private final EventStore store;
  private final Tokens tokens;
  private final TokenRevocations revocations;

  public TokenAccessors(EventStore store, Tokens tokens, TokenRevocations revocations) {
    this.store = store;
    this.tokens = tokens;
    this.revocations = revocations;
  }

  /** Empty unless the accessor is that of a valid token. */
  public Optional<TokenDetails> lookUp(Call call, String accessor) throws Exception {
    String text = resolve(call, accessor).orElse(null);
    return text == null ? Optional.empty() : describe(text, tokens.find(text));
  }

  /** Like {@link Tokens#renew}. */
  public Optional<TokenDetails> renew(Call call, String accessor, long requested) throws Exception {
    String text = resolve(call, accessor).orElse(null);
    return text == null
        ? Optional.empty()
        : describe(text, tokens.renew(call, prepareAudit(call, text), text, requested));
  }

  /** Returns the token's claims, also if it had already ended; empty if no token has this accessor. */
  public Optional<Token> revoke(Call call, String accessor) throws Exception {
    String text = resolve(call, accessor).orElse(null);
    if (text == null) {
      return Optional.empty();
    }
    tokens.revoke(call, prepareAudit(call, text), text);
    return tokens.parse(text);
  }

  private Optional<TokenDetails> describe(String text, Optional<Token> valid) throws Exception {
    return valid.isEmpty() ? Optional.empty() : Optional.of(tokens.describe(text, valid.get()));
  }

  /** Returns the token's text, once the caller is authorized. */
  private Optional<String> resolve(Call call, String accessor) throws Exception {
    Optional<String> text = tokens.tokenOf(accessor);
    Token token = text.flatMap(tokens::parse).orElse(null);
    if (token != null && !hasIdentityOf(call.principal().credential(), token) && !canRevokeAll(call, token)) {
      throw call.permissions().explainedDenial(
          "only the token's own identity, its tenant's pilot or a superuser can use its accessor");
    }
    return text;
  }

  /** Several logins can share a SPIFFE ID, so the ID alone is not enough. */
  private static boolean hasIdentityOf(Credential caller, Token token) {
    return caller.id().equals(token.id()) && caller.tenant().equals(token.tenant())
        && Objects.equals(caller.login(), token.login());
  }

  private boolean canRevokeAll(Call call, Token token) {
    return call.principal().scope().map(Scope::tenant).map(tenantOf(token)::equals).orElse(true)
        && call.permissions().allowsIgnoringTenantState(Operation.TOKEN_REVOKE, resourceOf(token), store.state());
  }

  /**
   * The log entry names only the caller and the token's hash. A change to someone else's token therefore also keeps an
   * access record, which names that identity and belongs to its tenant.
   */
  private Cause prepareAudit(Call call, String text) {
    Token token = tokens.parse(text).orElseThrow();
    if (hasIdentityOf(call.principal().credential(), token)) {
      return Cause.request(call);
    }
    Credential.Login login = token.login();
    String resource = resourceOf(token);
    call.audit().setSubject(login == null ? resource : resource + ":" + login.subject());
    call.audit().setAllowedBy(
        call.permissions().allowingRule(Operation.TOKEN_REVOKE, resource, store.state()).orElse(""), tenantOf(token));
    return Cause.sideEffect(call);
  }

  private String tenantOf(Token token) {
    return token.login() == null ? revocations.tenantOf(token.id()) : token.tenant();
  }

  private String resourceOf(Token token) {
    Credential.Login login = token.login();
    return login == null ? revocations.resource(token.id()) : IssuerNames.resource(token.tenant(), login.issuer());
  }
}
