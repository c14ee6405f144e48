package io.spike.cli.config.kind;

import io.spike.api.Issuer;
import io.spike.api.IssuerRole;
import io.spike.cli.config.model.FieldType;
import io.spike.cli.config.model.ObjectType;
import io.spike.cli.config.model.SecretSource;
import io.spike.cli.config.model.Values;
import io.spike.cli.line.CommandException;
import java.util.List;

/** Converts between an issuer and its fields in a configuration, which hold no secret, block or internal ID. */
public final class IssuerFields {

  static final String SECRET = "clientSecret";
  static final String SECRET_FILE = "clientSecretFile";
  static final String SECRET_VARIABLE = "clientSecretEnv";

  /** Ordered, because the server takes another order as a change, and revokes the role's tokens. */
  private static final FieldType CLAIMS = new FieldType.MapOf(FieldType.TEXT_LIST);
  private static final ObjectType APP_ROLE = ObjectType.EMPTY.optional(FieldType.TEXT, "roleId")
      .optional(FieldType.COUNT, "secretIdTtlSeconds", "secretIdUses").optional(FieldType.TEXT_LIST, "boundCidrs");
  private static final ObjectType ROLE = ObjectType.NAMED.required(FieldType.TEXT, "spiffeId")
      .optional(CLAIMS, "boundClaims")
      .optional(FieldType.oneOf("batch", "service", "periodic"), "tokenType")
      .optional(FieldType.COUNT, "ttlSeconds", "maxTtlSeconds")
      .optional(FieldType.oneOf(IssuerRole.ALLOW, IssuerRole.DENY), "tokenCreation")
      .optional(FieldType.TEXT, "groupsClaim").optional(FieldType.TEXT_LIST, "groupsFilter")
      .optional(APP_ROLE, "appRole");
  static final ObjectType TYPE = ObjectType.IN_TENANT.required(FieldType.TEXT, "name")
      .optional(FieldType.oneOf(Issuer.APP_ROLE), "type")
      .optional(FieldType.TEXT, "issuer").optional(FieldType.TEXT_LIST, "audiences")
      .optional(FieldType.TEXT, "discoveryUrl", "jwksUrl", "keys", "caBundle").optional(CLAIMS, "boundClaims")
      .optional(FieldType.TEXT, "subjectClaim", "clientId", SECRET, SECRET_FILE, SECRET_VARIABLE)
      .optional(FieldType.TOGGLE, "clientSecretPublic", "expireAtWarnAfter", "ignoreWarnAfter", "allowMissingIss")
      .optional(FieldType.TEXT, "defaultRole")
      .optional(FieldType.TEXT_LIST, "scopes").optional(new FieldType.ListOf(ROLE, true), "roles");

  private IssuerFields() {}

  public static Values of(Issuer issuer) {
    return Values.of(Issuer.class,
        issuer.with(issuer.roles().stream().map(role -> role.withId(0)).toList(), 0).withBlocks(List.of()));
  }

  static Issuer toIssuer(Values values) throws CommandException {
    return values.without(SECRET_FILE, SECRET_VARIABLE).with("name", values.text("name")).toMessage(Issuer.class);
  }

  /** The name of the file or variable; empty for none. */
  static String secretSource(Values values) {
    return values.text(SECRET_FILE) + values.text(SECRET_VARIABLE);
  }

  static String readSecret(Values values, SecretSource source) throws CommandException {
    String name = secretSource(values);
    String secret = (values.text(SECRET_FILE).isEmpty() ? source.fromVariable(name) : source.fromFile(name)).strip();
    if (secret.isEmpty())
      throw CommandException.usage(name + " is empty or not set; it must hold the client secret.");
    return secret;
  }
}
