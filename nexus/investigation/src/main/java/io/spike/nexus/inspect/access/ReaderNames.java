package io.spike.nexus.inspect.access;

import io.spike.api.RoleGrant;
import io.spike.api.WhoCanAnswer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.log.ReadView;
import io.spike.nexus.subject.Grantee;
import io.spike.nexus.subject.GranteeResolver;
import io.spike.nexus.subject.VisibleIssuers;
import io.spike.store.index.IndexReader;
import io.spike.store.policy.Literals;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Spells those who have access as {@code spike access} does, without the blocked ones. For one report; not thread-safe. */
public final class ReaderNames {

  private final VisibleIssuers issuers;
  private final Map<String, KnownIdentities.Identity> known;

  public ReaderNames(AccessRules rules, Call call, ReadView view, IndexReader indexReader) {
    this.issuers = rules.issuers(call, view);
    this.known = rules.identities(call, view, indexReader).all().stream()
        .collect(Collectors.toMap(KnownIdentities.Identity::id, Function.identity()));
  }

  public List<String> of(String path, WhoCanAnswer readers) {
    GranteeResolver resolver = new GranteeResolver(issuers, TenantPath.tenantOfPrefix(path));
    return Stream.of(readers.identities().stream().flatMap(each -> ofId(each.actor(), resolver)),
        readers.patterns().stream().flatMap(each -> ofPattern(each, resolver)),
        readers.roles().stream().filter(each -> !isNamedByPolicy(each, readers))
            .flatMap(each -> ofRole(each, resolver)))
        .flatMap(Function.identity()).distinct().toList();
  }

  private Stream<String> ofId(String id, GranteeResolver resolver) {
    if (issuers.isIdBlocked(id)) {
      return Stream.empty();
    }
    KnownIdentities.Identity identity = known.get(id);
    return identity == null
        ? Stream.of(issuers.spellId(id))
        : identity.principals().stream().map(each -> resolver.nameOf(id, each.login()));
  }

  private Stream<String> ofPattern(WhoCanAnswer.Admitting policy, GranteeResolver resolver) {
    String pattern = policy.pattern();
    if (IssuerScopedName.ofGrantee(pattern).isPresent()) {
      return Stream.of(pattern);
    }
    return Literals.findExact(pattern).map(id -> ofId(id, resolver)).orElseGet(() -> Stream
        .of(Literals.findPrefix(pattern).map(prefix -> prefix + "*")
            .orElse("IDs that match policy " + policy.policy())));
  }

  /** Whether only a group or one of the role's IDs has access, so that naming the role would overstate it. */
  private static boolean isNamedByPolicy(RoleGrant role, WhoCanAnswer readers) {
    return !role.group().isEmpty() || (role.spiffeId().contains("{") && readers.patterns().stream()
        .anyMatch(
            each -> role.policy().equals("policy " + each.policy()) && Literals.findExact(each.pattern()).isPresent()));
  }

  private static Stream<String> ofRole(RoleGrant role, GranteeResolver resolver) {
    if (role.role().isEmpty()) {
      return Stream.of("a role of issuer " + role.issuer());
    }
    String name = (role.secretIdsPath().isEmpty() ? "role:" : "") + role.issuer() + ":" + role.role();
    return resolver.find(name).filter(Grantee::isBlocked).isPresent() ? Stream.empty() : Stream.of(name);
  }
}
