package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerWarning;
import io.spike.api.access.MixUpDefense;
import io.spike.identity.Roles;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Builds warnings about a valid JWT issuer definition: risky role settings, and restrictions on interactive login. */
final class IssuerWarnings {

  private IssuerWarnings() {}

  static List<IssuerWarning> ofRoles(Issuer issuer, Roles trustRoots) {
    if (issuer.isAppRole()) {
      return List.of();
    }
    List<IssuerRoleBinding> bindings = issuer.roles().stream().map(role -> new IssuerRoleBinding(role, trustRoots))
        .toList();
    List<IssuerWarning> warnings = new ArrayList<>();
    List<IssuerRoleBinding> remainingBindings = new ArrayList<>();
    for (IssuerRoleBinding binding : bindings) {
      PublicIdentityProvider.findIfAdmitsOutsiders(issuer, binding.role()).ifPresentOrElse(
          service -> warnings.add(new IssuerWarning(issuer.name(), IssuerWarning.OPEN_TO_OUTSIDERS,
              "role '" + binding.role().name()
                  + (PublicIdentityProvider.isRoleDisabled(issuer, binding)
                      ? "' is disabled: "
                      : "' admits outsiders: ")
                  + service.advice())),
          () -> remainingBindings.add(binding));
    }
    warnings.addAll(warningForRoles(issuer, remainingBindings,
        binding -> !binding.hasRestrictiveClaim(issuer.boundClaims()),
        IssuerWarning.NO_BOUND_CLAIM,
        "no claim is bound, so everyone who can get a JWT from this issuer can log in; unless only your organization"
            + " uses it, add --bound-claim"));
    warnings.addAll(warningForRoles(issuer, bindings, binding -> binding.trustsUnverifiedEmail(issuer.boundClaims()),
        IssuerWarning.UNVERIFIED_EMAIL,
        "'email' is trusted even without 'email_verified', so whoever can set or inherit"
            + " an address logs in as its owner; use 'sub' instead, or add --bound-claim email_verified=true"));
    if (!issuer.defaultRole().isEmpty() && issuer.findRole(issuer.defaultRole()).isEmpty()) {
      warnings.add(new IssuerWarning(issuer.name(), IssuerWarning.MISSING_DEFAULT_ROLE, "the default role '"
          + issuer.defaultRole() + "' does not exist, so logins that name no role are rejected; to accept them, create"
          + " it or change --default-role"));
    }
    return warnings;
  }

  private static List<IssuerWarning> warningForRoles(Issuer issuer, List<IssuerRoleBinding> bindings,
      Predicate<IssuerRoleBinding> affected,
      String rule, String text) {
    List<String> roles = bindings.stream().filter(affected).map(binding -> "'" + binding.role().name() + "'").toList();
    return roles.isEmpty()
        ? List.of()
        : List.of(new IssuerWarning(issuer.name(), rule,
            (roles.size() == 1 ? "role " : "roles ") + String.join(", ", roles) + ": " + text));
  }

  static List<IssuerWarning> ofProvider(Issuer issuer, IssuerRegistry registry) {
    if (issuer.clientId().isEmpty()) {
      return List.of();
    }
    if (issuer.tenant().isEmpty()) {
      return registry.systemIssuers().stream()
          .filter(other -> !other.name().equals(issuer.name()) && ProviderTrust.hasOtherProvider(other, issuer))
          .limit(1)
          .map(other -> new IssuerWarning(issuer.name(), IssuerWarning.SEVERAL_PROVIDERS,
              "whoever runs this provider could capture its users' logins at others, such as that of '" + other.name()
                  + "'; unless you trust them with that, create this issuer in a tenant instead"))
          .toList();
    }
    return switch (registry.providerTrust(issuer)) {
      case TRUSTED -> List.of();
      case UNTRUSTED -> List.of(new IssuerWarning(issuer.name(), IssuerWarning.RESTRICTED_LOGIN,
          "the cluster has other providers, so the device flow and older CLIs are refused; unless this provider sends"
              + " 'iss' (RFC 9207), register the redirect URIs http://127.0.0.1:8250/SEGMENT and CONSOLE_URL/ui/SEGMENT"
                  .replace("SEGMENT", MixUpDefense.redirectSegment(issuer.issuer()))
              + " with it"));
      case UNAPPROVED -> List.of(new IssuerWarning(issuer.name(), IssuerWarning.RESTRICTED_LOGIN,
          "interactive login is disabled; " + ProviderTrust.HOW_TO_APPROVE));
    };
  }
}
