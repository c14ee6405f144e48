package io.spike.cli.config.model;

import io.spike.api.secret.Validation;
import io.spike.cli.line.CommandException;

/**
 * One object of a configuration, in normal form.
 *
 * @param location where it is defined, for errors
 */
public record ConfigObject(ObjectKind kind, Values values, String location) {

  /** Validates and normalizes a desired object, whose fields are as in a file. */
  public static ConfigObject of(ObjectKind kind, Values given, String location) throws CommandException {
    try {
      Values values = kind.normalize(kind.validate(kind.normalize(given)));
      String tenant = kind.tenantOf(values);
      if (!tenant.isEmpty() && !Validation.isTenantName(tenant))
        throw CommandException.usage("the tenant " + Validation.tenantName(tenant) + ".");
      return new ConfigObject(kind, values, location);
    } catch (CommandException e) {
      throw CommandException.usage(location + ": " + e.getMessage());
    }
  }

  /** Empty for the system tenant. */
  public String tenant() {
    return kind.tenantOf(values);
  }

  /** Empty for a kind of which a tenant has only one object. */
  public String name() {
    return kind.nameOf(values);
  }

  /** Unique in a cluster, such as {@code Policy 'web' in tenant acme}. */
  public String title() {
    return kind.name() + (name().isEmpty() ? "" : " '" + name() + "'")
        + (values.text("tenant").isEmpty() ? "" : " in tenant " + tenant());
  }
}
