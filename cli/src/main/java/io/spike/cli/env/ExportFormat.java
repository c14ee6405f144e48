package io.spike.cli.env;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The formats of {@code spike secret get -f} that {@link SecretEnvironment} writes. */
public enum ExportFormat {
  ENV, DOTENV, DOCKER_ENV, COMPOSE, PROPERTIES;

  public static Optional<ExportFormat> named(String label) {
    return Arrays.stream(values()).filter(format -> format.label().equals(label)).findFirst();
  }

  public static String[] labels() {
    return Arrays.stream(values()).map(ExportFormat::label).toArray(String[]::new);
  }

  public String label() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
