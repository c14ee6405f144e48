package io.spike.cli.importing;

import io.spike.api.IssuerRole;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A role of the source, with the identities that it has here.
 *
 * @param fields its definition in the source
 * @param aliasFields the values of templates such as {@code name} or {@code metadata.role}, which may contain the variables of {@code ids}
 * @param login null if its callers present an SVID here
 */
record VaultRole(VaultAuthMethod method, String name, VaultFields fields, Set<String> policies, RoleIds ids,
    Map<String, String> aliasFields,
    @Nullable IssuerRole login) {

  String fullName() {
    return method.name() + "/" + name;
  }

  VaultRole withLogin(IssuerRole other) {
    return new VaultRole(method, name, fields, policies, ids, aliasFields, other);
  }

  boolean hasGroups() {
    return login != null && !login.groupsClaim().isEmpty();
  }

  /** The variables that single out this entity's logins; empty if the role cannot, or never yields the entity. */
  Optional<Map<String, String>> variablesOf(VaultIdentities.Entity entity) {
    String alias = entity.aliasAt(method.accessor()).orElse(VaultFields.NONE).text("name");
    String template = aliasFields.getOrDefault("name", "");
    if (alias.isEmpty() || template.isEmpty())
      return Optional.empty();
    if (ids.variables().isEmpty())
      return template.equalsIgnoreCase(alias) ? Optional.of(Map.of()) : Optional.empty();
    List<String> names = ids.variables().stream().filter(each -> template.contains(RoleIds.reference(each))).toList();
    String[] values = alias.split("/", names.size());
    return values.length < names.size()
        ? Optional.empty()
        : Optional.of(IntStream.range(0, names.size()).boxed().collect(Collectors.toMap(names::get, i -> values[i])));
  }

  /** Whether all its logins are the same entity. */
  boolean hasOneEntity() {
    return ids.variables().isEmpty() && aliasFields.containsKey("name");
  }
}
