package io.spike.spring;

import io.spike.api.ErrorCause;
import io.spike.client.SpikeException;
import java.io.IOException;
import java.util.List;
import org.springframework.boot.context.config.ConfigData;
import org.springframework.boot.context.config.ConfigDataLoader;
import org.springframework.boot.context.config.ConfigDataLoaderContext;

/** Reads a secret before the application context exists, and stops the application if it cannot. */
final class SecretLoader implements ConfigDataLoader<SecretResource> {

  /** Whoever can write a secret must not be able to make the application import other files or URLs. */
  private static final ConfigData.Option[] DATA_ONLY = {ConfigData.Option.IGNORE_IMPORTS,
      ConfigData.Option.IGNORE_PROFILES};

  /** Uses its own connection, because Spring Cloud also loads imports in contexts that it never closes. */
  @Override
  public ConfigData load(ConfigDataLoaderContext context, SecretResource resource) {
    try (SpikeConnection connection = SpikeConnection.openForImport(resource.settings)) {
      SecretPropertySource secret = SecretPropertySource.read(connection.client(), resource);
      return new ConfigData(List.of(secret.variables(), secret), DATA_ONLY);
    } catch (SpikeException e) {
      throw new SpikeStartupException("Cannot import " + resource + ": " + e.getMessage() + ".",
          suggestedAction(resource, e),
          e);
    }
  }

  private static String suggestedAction(SecretResource resource, SpikeException e) {
    if (e.errorCause() == ErrorCause.SECRET_ID_REJECTED) {
      return "Check spike.login.role-id. If the secret ID has expired or is used up, write a new one from "
          + "'spike auth secret-id create' to spike.login.secret-id-file.";
    }
    // Only a failure to read the credential precedes the first request.
    if (e.requestId().isEmpty() && e.getCause() instanceof IOException) {
      return "Check spike.login." + (resource.settings.login().isAppRole() ? "secret-id-file." : "jwt-file.");
    }
    return switch (e.kind()) {
      case NOT_FOUND ->
        "Create the secret with 'spike secret put " + resource.secret.path() + "', or import optional:" + resource;
      case DENIED -> "Check this application's credential, and that a policy lets it read the secret. 'spike why "
          + e.requestId() + "' explains a denial, and prints the grant that would allow the request.";
      case NOT_READY, UNAVAILABLE ->
        "Check spike.addr, spike.trust-root and 'spike status'. Raise spike.timeout to wait longer for the cluster.";
      case CLOSED, GONE, QUOTA -> "Check the tenant's state and limits with 'spike tenant get'.";
      case INVALID, CONFLICT -> "Check the path in spring.config.import.";
    };
  }
}
