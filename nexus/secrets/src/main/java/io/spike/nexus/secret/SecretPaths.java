package io.spike.nexus.secret;

import io.spike.api.secret.Validation;
import io.spike.store.tenant.TenantPath;
import org.jspecify.annotations.Nullable;

/** Validates secret paths: their general syntax, then the form of paths under {@code tenants/}. */
public final class SecretPaths {

  private SecretPaths() {}

  /** Null if valid; otherwise a message that does not quote the path. */
  public static @Nullable String validationError(String path) {
    String error = Validation.secretPath(path);
    if (error != null) {
      return error;
    }
    try {
      TenantPath.parse(path);
      return null;
    } catch (IllegalArgumentException _) {
      return "a path that starts with 'tenants' must have the form tenants/<name>/<path>, where <name> "
          + "matches [a-z0-9][a-z0-9-]{0,62}";
    }
  }
}
