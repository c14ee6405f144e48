package io.spike.spring;

/**
 * One {@code spring.config.import} location: {@code spike:PATH} or {@code spike:PATH?prefix=PREFIX}.
 *
 * @param prefix is put before each key; empty or ending with a dot
 */
record SecretImport(String path, String prefix) {

  static final String SCHEME = "spike:";
  private static final String PREFIX = "?prefix=";

  /** @param location without the scheme */
  static SecretImport parse(String location) {
    int option = location.indexOf(PREFIX);
    String path = option < 0 ? location : location.substring(0, option);
    String prefix = option < 0 ? "" : location.substring(option + PREFIX.length());
    if (path.isEmpty() || path.startsWith("//") || path.contains("?") || !prefix.matches("[\\w.\\[\\]-]*")) {
      throw new SpikeStartupException("'" + SCHEME + location + "' is not a valid import.",
          "Use spike:PATH or spike:PATH?prefix=PREFIX, such as spike:tenants/acme/db?prefix=spring.datasource.", null);
    }
    return new SecretImport(path, prefix.isEmpty() || prefix.endsWith(".") ? prefix : prefix + ".");
  }

  @Override
  public String toString() {
    return SCHEME + path + (prefix.isEmpty() ? "" : PREFIX + prefix.substring(0, prefix.length() - 1));
  }
}
