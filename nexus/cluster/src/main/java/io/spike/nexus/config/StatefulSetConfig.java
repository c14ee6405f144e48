package io.spike.nexus.config;

import io.spike.api.config.ConfigException;
import io.spike.api.config.Sources;
import java.net.URI;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The Kubernetes StatefulSet whose pods are the cluster's nodes.
 *
 * @param url the object's URL on the API server
 * @param credentials a directory with the service account's {@code token} and the API server's {@code ca.crt}
 */
public record StatefulSetConfig(URI url, Path credentials) {

  private static final Pattern OBJECT_URL = Pattern
      .compile("https://[A-Za-z0-9.-]+(:[0-9]{1,5})?/apis/apps/v1/namespaces/[a-z0-9-]+/statefulsets/[a-z0-9-]+");

  /** Null if membership is managed by hand. */
  static @Nullable StatefulSetConfig read(Sources sources) throws ConfigException {
    String url = sources.get(Setting.STATEFULSET);
    if (url == null) {
      return null;
    }
    if (!OBJECT_URL.matcher(url).matches()) {
      throw new ConfigException(sources.nameOf(Setting.STATEFULSET) + " is '" + url
          + "'; expected https://HOST/apis/apps/v1/namespaces/NAMESPACE/statefulsets/NAME");
    }
    return new StatefulSetConfig(URI.create(url), Path.of(sources.required(Setting.KUBERNETES_CREDENTIALS)));
  }

  public String name() {
    return url.getPath().substring(url.getPath().lastIndexOf('/') + 1);
  }
}
