package io.spike.nexus.issuer;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.JsonOutput;
import io.spike.api.wire.RawJson;
import io.spike.store.EventStore;
import io.spike.store.IssuerAccess;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The content of an issuer's log entry. Vault's fields are outside the definition, because released clients reject an issuer with an
 * unknown field.
 *
 * @param vaultRoles by role name; reduced to what agrees with the definition and does not follow from it
 * @param predecessors the earlier entries under this name whose blocks stay in force, oldest first: a deletion, or the last
 *     definition before a change of the provider, keys or client
 */
public record StoredIssuer(Issuer definition, Map<String, VaultRoleFields> vaultRoles, List<Long> predecessors) {
  private static final String PREDECESSORS = "predecessors";

  private static final String VAULT_ROLES = "vaultRoles";
  private static final String ORDINARY_MAX_TTL = "ordinaryMaxTtlSeconds";
  private static final String EXPLICIT_MAX_TTL = "explicitMaxTtlSeconds";
  private static final String DEFAULT_POLICY = "defaultPolicy";

  public StoredIssuer {
    Map<String, VaultRoleFields> kept = new TreeMap<>();
    for (IssuerRole role : definition.roles()) {
      VaultRoleFields fields = vaultRoles.getOrDefault(role.name(), VaultRoleFields.NONE).withMaxTtlOf(role);
      if (definition.isAppRole() && !fields.equals(VaultRoleFields.NONE.withMaxTtlOf(role))) {
        kept.put(role.name(), fields);
      }
    }
    vaultRoles = Collections.unmodifiableMap(kept);
  }

  public StoredIssuer(Issuer definition, Map<String, VaultRoleFields> vaultRoles) {
    this(definition, vaultRoles, List.of());
  }

  public VaultRoleFields vaultFields(IssuerRole role) {
    return vaultRoles.getOrDefault(role.name(), VaultRoleFields.NONE).withMaxTtlOf(role);
  }

  /** Adds or replaces a role. */
  public StoredIssuer withRole(IssuerRole role, VaultRoleFields fields) {
    Map<String, VaultRoleFields> next = new TreeMap<>(vaultRoles);
    next.put(role.name(), fields);
    return new StoredIssuer(definition.with(Stream.concat(rolesExcept(role.name()), Stream.of(role)).toList(), 0),
        next, predecessors);
  }

  public StoredIssuer withoutRole(String name) {
    return with(definition.with(rolesExcept(name).toList(), 0));
  }

  private Stream<IssuerRole> rolesExcept(String name) {
    return definition.roles().stream().filter(role -> !role.name().equals(name));
  }

  StoredIssuer with(Issuer next) {
    return new StoredIssuer(next, vaultRoles, predecessors);
  }

  /** Without Vault's fields and predecessors, this is the format of feature level 5. */
  byte[] encode() {
    byte[] json = IssuerRegistry.encode(definition);
    if (vaultRoles.isEmpty() && predecessors.isEmpty()) {
      return json;
    }
    JsonOutput out = new JsonOutput().beginObject();
    RawJson.of(json).members().forEach((name, value) -> out.name(name).raw(value));
    if (!predecessors.isEmpty()) {
      out.name(PREDECESSORS).beginArray();
      predecessors.forEach(out::number);
      out.endArray();
    }
    out.name(VAULT_ROLES).beginObject();
    vaultRoles.forEach(
        (role, fields) -> out.name(role).beginObject().name(ORDINARY_MAX_TTL).number(fields.ordinaryMaxTtlSeconds())
            .name(EXPLICIT_MAX_TTL).number(fields.explicitMaxTtlSeconds()).name(DEFAULT_POLICY)
            .bool(fields.defaultPolicy()).endObject());
    return out.endObject().endObject().finish();
  }

  static StoredIssuer read(EventStore store, long sequence) {
    return decode(IssuerAccess.of(store).definition(sequence));
  }

  static StoredIssuer decode(byte[] json) {
    try (RawJson parsed = RawJson.parse(json)) {
      Map<String, RawJson> members = parsed.members();
      RawJson roles = members.remove(VAULT_ROLES);
      RawJson earlier = members.remove(PREDECESSORS);
      Map<String, VaultRoleFields> fields = new TreeMap<>();
      if (roles != null) {
        roles.members().forEach((role, value) -> fields.put(role, decodeFields(value.members())));
      }
      return new StoredIssuer(Codecs.of(Issuer.class).decode(roles == null ? json : RawJson.object(members)), fields,
          earlier == null ? List.of() : earlier.elements().stream().map(each -> Long.valueOf(each.text())).toList());
    } catch (BadMessageException e) {
      throw new IllegalStateException("a stored issuer is malformed: " + e.getMessage(), e);
    }
  }

  private static VaultRoleFields decodeFields(Map<String, RawJson> members) {
    Function<String, String> text = name -> Objects.requireNonNull(members.get(name), name).text();
    return new VaultRoleFields(Long.parseLong(text.apply(ORDINARY_MAX_TTL)),
        Long.parseLong(text.apply(EXPLICIT_MAX_TTL)),
        Boolean.parseBoolean(text.apply(DEFAULT_POLICY)));
  }
}
