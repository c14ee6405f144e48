package io.spike.cli.importing;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An auth method as an issuer and its roles.
 *
 * @param issuer without roles and audiences; null if Vault does not tell enough to build it
 * @param defaultRole for logins that name none; may be empty
 * @param disabledSubjects the logins that the issuer must block before it gets roles
 */
record ConvertedMethod(VaultAuthMethod source, @Nullable Issuer issuer, List<VaultRole> roles, String defaultRole,
    List<String> disabledSubjects) {

  ConvertedMethod withRoles(List<VaultRole> others) {
    return new ConvertedMethod(source, issuer, others, defaultRole, disabledSubjects);
  }

  List<IssuerRole> logins() {
    return roles.stream().flatMap(role -> Stream.ofNullable(role.login())).toList();
  }

  /** For an issuer that does not name its default role, and so needs a copy of it under the name {@code default}. */
  List<IssuerRole> loginsWithCopyOfDefault() {
    List<IssuerRole> logins = new ArrayList<>(logins());
    logins.stream().filter(role -> role.name().equals(defaultRole)).findFirst()
        .filter(_ -> logins.stream().noneMatch(role -> role.name().equals(IssuerRole.DEFAULT)))
        .ifPresent(
            role -> logins.add(new IssuerRole(IssuerRole.DEFAULT, role.spiffeId(), role.boundClaims(), role.tokenType(),
                role.ttlSeconds(), role.maxTtlSeconds(), 0, role.groupsClaim())
                .withTokenCreation(role.tokenCreation())));
    return logins;
  }
}
