package io.spike.spring;

import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.config.ConfigDataResource;

/**
 * A secret to import into Spring's configuration, with the connection settings that were known where the import was
 * declared.
 */
final class SecretResource extends ConfigDataResource {

  final SecretImport secret;
  final boolean optional;
  final SpikeSettings settings;

  SecretResource(SecretImport secret, boolean optional, SpikeSettings settings) {
    super(optional);
    this.secret = secret;
    this.optional = optional;
    this.settings = settings;
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof SecretResource resource && secret.equals(resource.secret);
  }

  @Override
  public int hashCode() {
    return secret.hashCode();
  }

  @Override
  public String toString() {
    return secret.toString();
  }
}
