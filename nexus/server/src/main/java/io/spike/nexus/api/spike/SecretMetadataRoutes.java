package io.spike.nexus.api.spike;

import io.spike.api.ErrorCode;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.ReadMetadataResponse;
import io.spike.api.WriteMetadataRequest;
import io.spike.api.WriteMetadataResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.text.GoDuration;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.secret.MetadataRules;
import io.spike.nexus.secret.RequestDigest;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.log.LogPosition;
import io.spike.store.log.Origin;
import io.spike.store.metadata.MetadataFields;
import io.spike.store.secret.SecretCommand;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** HTTP routes that read and update a secret's settings: version limit, check-and-set, expiry and custom metadata. */
public final class SecretMetadataRoutes {

  private static final Duration MAX_LIFETIME = Duration.ofDays(36_500);
  /** Parsing a number takes superlinear time. */
  private static final int MAX_DURATION_LENGTH = 100;
  /** The end of the SPIFFE ID that the chart gives the sync controller. */
  private static final String SYNC_CONTROLLER = "/spike/sync";

  private final SecretService secrets;

  private SecretMetadataRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets) {
    SecretMetadataRoutes routes = new SecretMetadataRoutes(secrets);
    return List.of(
        SpikeRoute.route(SecretEndpoints.READ_METADATA, routes::read).authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(SecretEndpoints.WRITE_METADATA, routes::write).authorizedOn(WriteMetadataRequest::path)
            .validatedBy(SecretMetadataRoutes::validationError));
  }

  private Result<ReadMetadataResponse> read(Call call, ReadMetadataRequest request) throws Exception {
    Result<SecretDescription> found = secrets.describe(call, TenantPath.parse(request.path()), VersionSelection.CURRENT,
        0);
    Origin origin = found.value().secret().origin();
    // Released sync controllers ignore the response's flag, but change no Secret unless this request succeeds.
    if (origin.isRehearsal() && call.principal().toString().endsWith(SYNC_CONTROLLER)) {
      throw Failure.of(ErrorCode.ENTITY_EXISTS,
          "this cluster is a rehearsal, whose secrets are never copied to Kubernetes");
    }
    return found.map(SecretDescription::secret).map(secret -> new ReadMetadataResponse(secret.currentVersionNumber(),
        secret.selectedVersionNumber(VersionSelection.NEWEST), secret.settings(), secret.info(request.path()), null,
        secrets.clusterId(), secret.rotation(request.path()), origin.isRehearsal(),
        List.copyOf(secret.managedKeys(request.path()).keySet())));
  }

  private static @Nullable String validationError(WriteMetadataRequest request) {
    Long maxVersions = request.maxVersions();
    if (maxVersions != null && (maxVersions < 0 || maxVersions > SecretCommand.MAX_VERSIONS_KEPT)) {
      return "maxVersions must be 0 to " + SecretCommand.MAX_VERSIONS_KEPT + ", not " + maxVersions;
    }
    if (request.removedCustomMetadata().stream().anyMatch(request.customMetadata()::containsKey)) {
      return "a key of the custom metadata cannot be both set and removed";
    }
    if (!Collections.disjoint(new HashSet<>(request.nonSecretKeys()), request.secretKeys())) {
      return "a key cannot be marked as both secret and not secret";
    }
    return request.isEmpty() ? "the request names no setting to change" : SecretPaths.validationError(request.path());
  }

  private Result<WriteMetadataResponse> write(Call call, WriteMetadataRequest request) throws Exception {
    TenantPath path = TenantPath.parse(request.path());
    Long maxVersions = request.maxVersions();
    Boolean casRequired = request.casRequired();
    String duration = request.deleteVersionAfter();
    Long lifetime = duration == null ? null : parseLifetimeNanos(duration);
    long now = System.currentTimeMillis() * 1_000_000;
    LogPosition position = secrets.updateMetadata(call, path, VersionSelection.CURRENT, old -> {
      MetadataFields next = maxVersions == null ? old : old.withMaxVersions(maxVersions.intValue());
      next = casRequired == null ? next : next.withCasRequired(casRequired);
      next = lifetime == null ? next : next.withLifetime(now, lifetime);
      Map<String, String> custom = new HashMap<>(old.customMetadata());
      request.removedCustomMetadata().forEach(custom::remove);
      custom.putAll(request.customMetadata());
      Set<String> nonSecret = new HashSet<>(old.nonSecretKeys());
      request.secretKeys().forEach(nonSecret::remove);
      nonSecret.addAll(request.nonSecretKeys());
      return next.withCustomMetadata(custom).withNonSecretKeys(nonSecret);
    }, requestDigest(request));
    return new Result<>(new WriteMetadataResponse(warnings(request, secrets.latest(path)), null), position);
  }

  private static RequestDigest requestDigest(WriteMetadataRequest request) {
    RequestDigest digest = new RequestDigest().addText(request.maxVersions()).addText(request.casRequired())
        .addText(request.deleteVersionAfter()).add(request.customMetadata().size());
    new TreeMap<>(request.customMetadata()).forEach((key, value) -> digest.addText(key).addText(value));
    request.removedCustomMetadata().forEach(digest::addText);
    // Without these keys, the digest is the one that earlier versions compute for a retry.
    request.nonSecretKeys().forEach(key -> digest.add(1).addText(key));
    request.secretKeys().forEach(key -> digest.add(0).addText(key));
    return digest;
  }

  private static long parseLifetimeNanos(String text) throws Failure {
    Failure invalid = Failure.badRequest("deleteVersionAfter must be 0 or a duration such as 90m or 720h, at most "
        + MAX_LIFETIME.toHours() + "h");
    if (text.length() > MAX_DURATION_LENGTH) {
      throw invalid;
    }
    try {
      return text.matches("0+[smh]?") ? 0 : GoDuration.parse(text, MAX_LIFETIME).toNanos();
    } catch (IllegalArgumentException _) {
      throw invalid;
    }
  }

  private static List<String> warnings(WriteMetadataRequest request, SecretState secret) {
    MetadataFields secretMetadata = secret.metadata();
    List<String> warnings = new ArrayList<>();
    if (secret.currentVersionNumber() == 0) {
      warnings.add("the secret has no current version; the metadata applies once it is written");
    }
    MetadataRules.credentialWarning(request.customMetadata().keySet()).ifPresent(warnings::add);
    if (request.casRequired() != null && secret.casRequired() != secretMetadata.isCasRequired()) {
      warnings.add("the tenant's configuration still requires check-and-set");
    }
    if (request.maxVersions() != null && secretMetadata.maxVersions() != 0
        && secret.defaults().maxVersions() > secretMetadata.maxVersions()) {
      warnings.add("the tenant's higher limit of " + secret.defaults().maxVersions() + " versions applies");
    }
    if (request.deleteVersionAfter() != null && secret.lifetime() != secretMetadata.lifetime(Long.MAX_VALUE)) {
      warnings.add(secret.lifetime() == 0
          ? "the tenant's configuration disables expiry"
          : "the tenant's version lifetime of " + format(secret.lifetime()) + " applies");
    }
    return warnings;
  }

  private static String format(long nanos) {
    return GoDuration.format(Duration.ofNanos(nanos));
  }
}
