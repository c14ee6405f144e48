package io.spike.spring;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/**
 * A secret's keys that are spelled like environment variables, such as {@code SPRING_DATASOURCE_PASSWORD}. Spring Boot
 * chooses the rules for relaxed binding per property source, so these keys need a source of their own.
 */
final class SecretVariables extends SystemEnvironmentPropertySource {

  /** Spring Boot evaluates these before it imports a secret, or must not take them from one. */
  private static final Pattern BOOTSTRAP = Pattern.compile("SPRING_(CONFIG_.*|PROFILES(_.*)?|APPLICATION_JSON)");

  private final List<String> ignoredKeys;

  SecretVariables(SecretResource resource, Map<String, String> properties) {
    // Spring Boot recognizes an environment by this suffix.
    super("variables of " + resource + "-" + StandardEnvironment.SYSTEM_ENVIRONMENT_PROPERTY_SOURCE_NAME,
        new LinkedHashMap<>(properties));
    source.keySet().removeIf(key -> !key.contains("_") || key.contains(".") || key.contains("["));
    ignoredKeys = source.keySet().stream().filter(key -> SpikeSettings.isSetting(key.replace('_', '.'))
        || BOOTSTRAP.matcher(key.toUpperCase(Locale.ROOT)).matches()).toList();
    ignoredKeys.forEach(source::remove);
  }

  /** The keys that are not bound, because a secret cannot set those properties. */
  List<String> ignoredKeys() {
    return ignoredKeys;
  }

  /** The inherited method includes the values if debug logging is on. */
  @Override
  public String toString() {
    return getName();
  }
}
