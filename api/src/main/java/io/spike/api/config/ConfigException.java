package io.spike.api.config;

/** Thrown for invalid server configuration. The message names the variable, flag or line, and the limit. */
public final class ConfigException extends Exception {

  private static final long serialVersionUID = 1L;

  public ConfigException(String message) {
    super(message);
  }

  /** @param cause an {@code IOException} if a file of settings cannot be read, which may be temporary */
  public ConfigException(String message, Throwable cause) {
    super(message, cause);
  }
}
