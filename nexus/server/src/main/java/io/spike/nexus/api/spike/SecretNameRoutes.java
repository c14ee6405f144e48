package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.GetSecretRequest;
import io.spike.api.Limits;
import io.spike.api.ListKeysRequest;
import io.spike.api.ListKeysResponse;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.SecretAttributes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretDetails.State;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.text.GoDuration;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.LabelSelector;
import io.spike.nexus.secret.SearchWords;
import io.spike.nexus.secret.SecretDescription;
import io.spike.nexus.secret.SecretFilter;
import io.spike.nexus.secret.SecretNames;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.SecretState;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.VersionSelection;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** HTTP routes for secret names and details, without values. */
public final class SecretNameRoutes {

  private final SecretService secrets;

  private SecretNameRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets) {
    SecretNameRoutes routes = new SecretNameRoutes(secrets);
    return List.of(
        route(SecretEndpoints.SECRET_NAMES, routes::listNames).authorizedOn(ReservedPaths.SECRETS)
            .auditedAs(ListNamesRequest::prefix)
            .validatedBy(request -> limitError(request.limit())),
        // The words are not recorded, because a user may search for a password.
        route(SecretEndpoints.SECRET_KEYS, routes::listKeys).authorizedOn(ReservedPaths.SECRETS)
            .auditedAs(ListKeysRequest::prefix)
            .validatedBy(request -> limitError(request.limit())),
        route(SecretEndpoints.SECRET_DETAILS, routes::details).authorizedOn(GetSecretRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())));
  }

  static @Nullable String limitError(long limit) {
    return limit < 0 || limit > Limits.MAX_NAMES
        ? "limit must be 1 to " + Limits.MAX_NAMES + ", not " + limit
        : null;
  }

  private Result<ListNamesAnswer> listNames(Call call, ListNamesRequest request) throws Exception {
    int limit = request.limit() == 0 ? Limits.MAX_NAMES : (int) request.limit();
    Result<SecretNames.Page> found = secrets.names().find(call, new SecretNames.Query(request.prefix(), request.deep(),
        request.contains(), request.withDeleted(), request.after(), limit, request.withSummary()));
    List<ListNamesAnswer.Name> page = found.value().names().stream()
        .map(name -> new ListNamesAnswer.Name(name.path(), name.folder(), name.deleted(), name.summary())).toList();
    return new Result<>(new ListNamesAnswer(page, found.value().next(), null),
        found.position());
  }

  private Result<ListKeysResponse> listKeys(Call call, ListKeysRequest request) throws Exception {
    int limit = request.limit() == 0 ? Limits.MAX_NAMES : (int) request.limit();
    Optional<SecretFilter> filter = request.selector().isEmpty() && request.expiresBefore() == null
        ? Optional.empty()
        : Optional.of(new SecretFilter(null, LabelSelector.parse(request.selector()), request.expiresBefore(), false));
    return secrets.listKeys(call,
        new SecretNames.Query(request.prefix(), true, "", request.withDeleted(), request.after(), limit),
        SearchWords.parse(request.words()), filter);
  }

  private Result<SecretDetails> details(Call call, GetSecretRequest request) throws Exception {
    TenantPath path = TenantPath.parse(request.path());
    Result<SecretDescription> found = secrets.describe(call, path, VersionSelection.CURRENT,
        Limits.MAX_VERSIONS_DESCRIBED);
    try (SecretDescription described = found.value()) {
      SecretState secret = described.secret();
      List<SecretDetails.Version> versions = new ArrayList<>();
      for (SecretDescription.Version version : described.versions()) {
        versions.add(version(version));
      }
      return new Result<>(new SecretDetails(path.fullPath(), secret.currentVersionNumber(),
          described.maxVersions(), Clocks.instant(secret.createdTime()), Clocks.instant(secret.updatedTime()),
          described.lastRead(), secret.casRequired(),
          secret.lifetime() == 0 ? "" : GoDuration.format(Duration.ofNanos(secret.lifetime())),
          secret.metadata().customMetadata(),
          secret.attributes().equals(SecretAttributes.NONE) ? null : secret.attributes(), versions, null,
          secret.metadata().nonSecretKeys(), secret.rotation(path.fullPath()),
          List.copyOf(secret.managedKeys(path.fullPath()).keySet()), secret.renewal()),
          found.position());
    }
  }

  private static SecretDetails.Version version(SecretDescription.Version described) {
    SecretState.Version version = described.state();
    State state = version.isReadable() ? State.LIVE : version.isDestroyed() ? State.DESTROYED : State.DELETED;
    return new SecretDetails.Version(version.number(), state, described.restorable(),
        Clocks.instant(version.stored().created()),
        time(version.isDestroyed() ? version.stored().destroyedAt() : version.deletedTime()), described.writtenBy(),
        keyNames(described.value()), time(version.stored().live() ? version.expiry() : 0));
  }

  private static @Nullable Instant time(long nanos) {
    return nanos == 0 ? null : Clocks.instant(nanos);
  }

  static List<String> keyNames(@Nullable SecretValue value) {
    return value == null ? List.of() : ValuesJson.sortedNames(value.json());
  }
}
