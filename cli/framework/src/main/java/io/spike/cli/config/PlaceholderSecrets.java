package io.spike.cli.config;

import io.spike.cli.config.model.SecretSource;

/** For commands that write nothing: the server's dry run needs a client secret, but not the real one. */
public final class PlaceholderSecrets implements SecretSource {

  private static final String PLACEHOLDER = "placeholder";

  @Override
  public String fromFile(String name) {
    return PLACEHOLDER;
  }

  @Override
  public String fromVariable(String name) {
    return PLACEHOLDER;
  }
}
