package io.spike.spring;

import io.spike.api.ReadJsonResponse;
import io.spike.api.wire.RawJson;
import io.spike.client.SpikeClient;
import io.spike.client.SpikeException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.EnumerablePropertySource;

/**
 * Exposes one version of an imported secret as Spring properties. Immutable, so that a refresh replaces all of its
 * values at once.
 */
final class SecretPropertySource extends EnumerablePropertySource<SecretResource> {

  private static final Logger LOG = LoggerFactory.getLogger(SecretPropertySource.class);

  private final long version;
  private final Map<String, String> values = new LinkedHashMap<>();
  private final SecretVariables variables;

  /** @param version 0 for an optional secret that does not exist */
  SecretPropertySource(SecretResource resource, long version, RawJson data) {
    super(resource.toString(), resource);
    this.version = version;
    if (data.isObject()) {
      data.members().forEach((key, value) -> add(resource.secret.prefix() + key, value));
    }
    // A later import would otherwise send the application's credential wherever this secret says.
    if (values.keySet().stream().anyMatch(SpikeSettings::isSetting)) {
      throw new SpikeStartupException(resource + " would set spike.* or spiffe.* properties.",
          "Rename those keys, or import the secret with ?prefix=.", null);
    }
    variables = new SecretVariables(resource, values);
  }

  static SecretPropertySource read(SpikeClient client, SecretResource resource) {
    try (ReadJsonResponse secret = client.readJson(resource.secret.path(), 0)) {
      byte[] data = secret.data();
      return new SecretPropertySource(resource, secret.version(), data == null ? RawJson.NULL : RawJson.of(data));
    } catch (SpikeException e) {
      if (resource.optional && e.kind() == SpikeException.Kind.NOT_FOUND) {
        return new SecretPropertySource(resource, 0, RawJson.NULL);
      }
      throw e;
    }
  }

  static List<SecretPropertySource> findAll(ConfigurableEnvironment environment) {
    return environment.getPropertySources().stream().filter(SecretPropertySource.class::isInstance)
        .map(SecretPropertySource.class::cast).toList();
  }

  /** Flattens nested values as Spring does for YAML. */
  private void add(String name, RawJson value) {
    if (value.isObject()) {
      value.members().forEach((key, member) -> add(name + "." + key, member));
    } else if (value.isArray()) {
      List<RawJson> elements = value.elements();
      for (int i = 0; i < elements.size(); i++) {
        add(name + "[" + i + "]", elements.get(i));
      }
      if (elements.isEmpty()) {
        values.put(name, "");
      }
    } else {
      values.put(name, value.isNull() ? "" : Placeholders.escape(value.text()));
    }
  }

  /**
   * The keys that are spelled like environment variables, as a property source to add directly after this one. Empty
   * for an import with a prefix.
   */
  SecretVariables variables() {
    return variables;
  }

  void warnOfIgnoredKeys() {
    if (!variables.ignoredKeys().isEmpty()) {
      LOG.warn("{} has keys that are not applied, because a secret cannot set imports, profiles or SPIKE's settings: "
          + "{}. Set them in the environment instead.", getName(), variables.ignoredKeys());
    }
  }

  long version() {
    return version;
  }

  /** The names of the properties that were added, changed or removed. */
  Set<String> changedPropertyNames(SecretPropertySource other) {
    return Stream.concat(values.keySet().stream(), other.values.keySet().stream())
        .filter(name -> !Objects.equals(values.get(name), other.values.get(name)))
        .collect(Collectors.toUnmodifiableSet());
  }

  @Override
  public String[] getPropertyNames() {
    return values.keySet().toArray(String[]::new);
  }

  @Override
  public @Nullable Object getProperty(String name) {
    return values.get(name);
  }
}
