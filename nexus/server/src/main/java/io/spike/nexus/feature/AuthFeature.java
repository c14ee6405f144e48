package io.spike.nexus.feature;

import io.spike.identity.SvidSource;
import io.spike.nexus.api.spike.IdBlockRoutes;
import io.spike.nexus.api.spike.IssuerRoutes;
import io.spike.nexus.api.spike.SecretIdRoutes;
import io.spike.nexus.api.spike.SessionRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TokenRoutes;
import io.spike.nexus.auth.AuthenticatorChain;
import io.spike.nexus.auth.JwtSvids;
import io.spike.nexus.auth.Logins;
import io.spike.nexus.auth.LoopbackLogins;
import io.spike.nexus.block.IdBlocks;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.grant.GrantInheritance;
import io.spike.nexus.incident.IncidentServices;
import io.spike.nexus.incident.LoginBlocks;
import io.spike.nexus.issuer.AccountDirectory;
import io.spike.nexus.issuer.GroupDirectory;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.issuer.IssuerRegistry;
import io.spike.nexus.issuer.IssuerRules;
import io.spike.nexus.issuer.Issuers;
import io.spike.nexus.issuer.KnownCallers;
import io.spike.nexus.issuer.OidcCodeFlow;
import io.spike.nexus.issuer.RoleDirectory;
import io.spike.nexus.issuer.SecretIds;
import io.spike.nexus.task.PeriodicTask;
import io.spike.nexus.task.RunningTask;
import io.spike.nexus.token.TokenAccessors;
import io.spike.nexus.token.TokenRevocations;
import io.spike.nexus.token.Tokens;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** Creates the services and HTTP routes for authentication: tokens, trusted JWT issuers and logins. */
public final class AuthFeature {

  private static final Duration REFRESH_INTERVAL = Duration.ofSeconds(30);

  private final IssuerRegistry registry;
  private final Issuers issuers;
  private final SecretIds secretIds;
  private final Tokens tokens;
  private final TokenRevocations revocations;
  private final TokenAccessors accessors;
  private final IdBlocks idBlocks;
  private final JwtSvids svids;
  private final Logins logins;
  private final KnownCallers callers;
  private final AuthenticatorChain chain;
  private final OidcCodeFlow codeFlow;
  private final LoopbackLogins loopbackLogins;
  final IssuerHistory history;
  private final boolean lite;

  public AuthFeature(NodeContext node, SvidSource identity) {
    NexusConfig.Logins config = node.config().logins();
    registry = new IssuerRegistry(node.store(), node.config().roles(), node.clock());
    tokens = new Tokens(node.store(), node.reader(), node.writer(), registry, node.clock(), config.tokenTtl());
    revocations = new TokenRevocations(node.store(), node.reader(), node.writer(), registry, node.config().roles(),
        node.clock());
    accessors = new TokenAccessors(node.store(), tokens, revocations);
    idBlocks = new IdBlocks(node.store(), node.reader(), node.writer(), node.config().roles(), node.clock());
    svids = new JwtSvids(identity, config.jwtAudience(), config.jwtTenant());
    GroupDirectory groups = new GroupDirectory(node.store(), node.writer(), registry);
    RoleDirectory roles = new RoleDirectory(node.store(), node.writer(), registry, node.clock(), node.id());
    AccountDirectory accounts = new AccountDirectory(node.store(), node.writer(), registry);
    callers = new KnownCallers(registry, groups, roles, accounts, node.config().roles(), node.clock());
    issuers = new Issuers(node.store(), node.tenants(), node.reader(), node.writer(), registry,
        new IssuerRules(node.config().roles(), config.tokenTtl(), Tokens.MAX_TTL),
        new GrantInheritance(node.store(), callers), node.clock());
    secretIds = new SecretIds(node.store(), node.reader(), node.writer(), registry, issuers, node.clock());
    logins = new Logins(registry, tokens, groups, accounts,
        roles, secretIds, node.reader(), node.clock());
    chain = new AuthenticatorChain(tokens, svids, node.clock());
    codeFlow = new OidcCodeFlow(config.console() == null ? null : config.console().url());
    loopbackLogins = new LoopbackLogins(logins, codeFlow, node.store(), node.clock());
    history = new IssuerHistory(node.store(), node.writer(), registry, node.clock());
    lite = node.config().isLite();
  }

  /** Lite mode (cipher API only) has no port for clients without a certificate, and so no login. */
  public List<SpikeRoute<?>> routes(IncidentServices incidents) {
    return lite
        ? List.of()
        : Stream
            .of(IssuerRoutes.of(issuers, new LoginBlocks(issuers, history, incidents.subjects, incidents.incidents)),
                SecretIdRoutes.of(secretIds),
                TokenRoutes.of(revocations, incidents.subjects), IdBlockRoutes.of(idBlocks, incidents, revocations),
                SessionRoutes.of(logins, tokens, accessors, codeFlow))
            .flatMap(List::stream)
            .toList();
  }

  /** Starts refreshing the issuers' published keys. */
  public RunningTask startKeyRefresh() {
    return PeriodicTask.every("issuer-keys", REFRESH_INTERVAL, registry::refresh).start();
  }

  public int unreachableKeySets() {
    return registry.unreachableKeySets();
  }

  public Issuers issuers() {
    return issuers;
  }

  public SecretIds secretIds() {
    return secretIds;
  }

  public Tokens tokens() {
    return tokens;
  }

  public TokenAccessors accessors() {
    return accessors;
  }

  public JwtSvids svids() {
    return svids;
  }

  public Logins logins() {
    return logins;
  }

  public LoopbackLogins loopbackLogins() {
    return loopbackLogins;
  }

  public AuthenticatorChain chain() {
    return chain;
  }

  public KnownCallers callers() {
    return callers;
  }
}
