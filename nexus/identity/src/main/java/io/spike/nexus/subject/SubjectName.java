package io.spike.nexus.subject;

import io.spike.api.access.EscapedIds;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Failure;
import io.spike.nexus.issuer.IssuerNames;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A subject as someone has typed it. */
public sealed interface SubjectName {

  String FORMS = "an address, ISSUER:SUBJECT, group:ISSUER:GROUP, role:ISSUER:ROLE, serviceaccount:NAMESPACE:NAME, person:NAME, workload:NAME or a SPIFFE ID";

  /** A literal SPIFFE ID. */
  record Id(SpiffeId id) implements SubjectName {}

  /**
   * The holder of certificates, as {@code person:NAME} or {@code workload:NAME}.
   *
   * @param id that of its ordinary certificate; a person can have others for built-in roles
   */
  record Holder(String kind, String name, SpiffeId id) implements SubjectName {
    public boolean isPerson() {
      return kind.equals(HolderIds.PERSON);
    }

    @Override
    public String toString() {
      return kind + ":" + name;
    }
  }

  /** An address or the subject of a Kubernetes service account, at whichever issuer has it. */
  record AtAnyIssuer(String subject) implements SubjectName {}

  /** A subject at one issuer. That of an AppRole login is its role. */
  record Login(IssuerScopedName name) implements SubjectName {}

  /** The members of a group. */
  record Group(IssuerScopedName name) implements SubjectName {}

  /** Everyone who logs in with a role. */
  record LoginRole(IssuerScopedName name) implements SubjectName {}

  /** @param isIssuer lets an issuer that is named like a keyword keep the spelling of its logins */
  static SubjectName parse(String typed, String trustDomain, Predicate<String> isIssuer) throws Failure {
    String text = typed.strip();
    if (text.contains("*") || text.startsWith("^")) {
      throw Failure.badRequest("a subject cannot be a pattern; for several identities, name their group or login role");
    }
    if (text.regionMatches(true, 0, "spiffe:", 0, "spiffe:".length())) {
      try {
        return new Id(SpiffeId.parse(EscapedIds.fromReadable(text)));
      } catch (IllegalArgumentException e) {
        throw Failure.badRequest("the subject is not a SPIFFE ID: " + e.getMessage());
      }
    }
    int colon = text.indexOf(':');
    if (colon < 0) {
      if (!LoginClaims.isAddress(text) || !IssuerNames.isValidClaimedName(text)) {
        throw Failure.badRequest("a subject must be one of these: " + FORMS);
      }
      return new AtAnyIssuer(text);
    }
    String keyword = text.substring(0, colon);
    String rest = text.substring(colon + 1);
    return switch (isIssuer.test(keyword) ? "" : keyword) {
      case HolderIds.PERSON, HolderIds.WORKLOAD -> HolderIds.parse(keyword, rest, trustDomain);
      case "group" -> new Group(scoped(rest, "a group is group:ISSUER:GROUP, such as group:sso:payments"));
      case "role" -> new LoginRole(scoped(rest, "a login role is role:ISSUER:ROLE, such as role:github:deploy"));
      case "serviceaccount" -> serviceAccount("system:" + text.replace('/', ':'));
      case "system" -> serviceAccount(text);
      default -> new Login(scoped(text, "a subject must be one of these: " + FORMS));
    };
  }

  /** Whether a slash before the issuer says that it is the system's, and not a tenant's of the same name. */
  static boolean insistsOnSystemIssuer(String typed) {
    return typed.strip().matches("(group:|role:)?/.*");
  }

  /** The same subject with another qualified name; a subject without an issuer stays as it is. */
  default SubjectName mapName(UnaryOperator<IssuerScopedName> mapping) {
    return switch (this) {
      case Login(IssuerScopedName name) -> new Login(mapping.apply(name));
      case Group(IssuerScopedName name) -> new Group(mapping.apply(name));
      case LoginRole(IssuerScopedName name) -> new LoginRole(mapping.apply(name));
      case Id _,Holder _,AtAnyIssuer _ -> this;
    };
  }

  private static SubjectName serviceAccount(String subject) throws Failure {
    if (!LoginClaims.isServiceAccount(subject)) {
      throw Failure.badRequest(
          "a service account is serviceaccount:NAMESPACE:NAME in lower case, such as serviceaccount:web:shop");
    }
    return new AtAnyIssuer(subject);
  }

  private static IssuerScopedName scoped(String text, String error) throws Failure {
    return IssuerScopedName.parse(text.startsWith("/") ? text.substring(1) : text)
        .filter(name -> IssuerNames.isValidIssuerName(name.issuer()) && IssuerNames.isValidClaimedName(name.name())
            && name.name().equals(name.name().strip()))
        .orElseThrow(() -> Failure.badRequest(error));
  }

  /** Whether a {@link Grantee#subject} spells this subject, by its text alone. */
  default boolean isSpelledBy(String resolved, BiPredicate<String, String> isEqual) {
    return switch (this) {
      case Id(SpiffeId id) -> isEqual.test(EscapedIds.toReadable(id.toString()), resolved);
      case Holder holder -> isEqual.test(holder.toString(), resolved);
      case AtAnyIssuer(String subject) -> isEqual.test(subject, resolved.substring(resolved.indexOf(':') + 1));
      case Login(IssuerScopedName name) -> isEqual.test(name.toString(), resolved);
      case Group(IssuerScopedName name) -> isEqual.test(name.toGrantee(), resolved);
      case LoginRole(IssuerScopedName name) -> isEqual.test("role:" + name, resolved);
    };
  }
}
