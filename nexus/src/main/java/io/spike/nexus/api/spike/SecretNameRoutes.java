package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.json;
import static io.spike.nexus.api.spike.SpikeRoute.post;

import io.spike.api.GetSecretRequest;
import io.spike.api.Limits;
import io.spike.api.ListNamesAnswer;
import io.spike.api.ListNamesRequest;
import io.spike.api.Routes;
import io.spike.api.SecretDetails;
import io.spike.api.SecretDetails.State;
import io.spike.api.SecretValues;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.SecretCodecs;
import io.spike.api.wire.SecretNameCodecs;
import io.spike.api.wire.ValuesJson;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.secret.SecretNames;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretValue;
import io.spike.nexus.secret.SecretVersions;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.secret.Secret;
import io.spike.store.tenant.TenantPath;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Our own routes that tell of secrets and not of their values. */
final class SecretNameRoutes {

  private final SecretNames names;
  private final SecretVersions versions;

  private SecretNameRoutes(SecretNames names, SecretVersions versions) {
    this.names = names;
    this.versions = versions;
  }

  static List<SpikeRoute> of(SecretNames names, SecretVersions versions) {
    SecretNameRoutes routes = new SecretNameRoutes(names, versions);
    return List.of(
        post(Routes.SECRETS_NAMES,
            json(Operation.SECRET_NAMES, SecretNameCodecs.NAMES_REQUEST::decode, _ -> ReservedPaths.SECRETS,
                routes::names,
                code -> SecretNameCodecs.NAMES_ANSWER.encode(ListNamesAnswer.failed(code)))
                .about(ListNamesRequest::prefix).checked(SecretNameRoutes::fault)),
        post(Routes.SECRETS_DETAILS,
            json(Operation.SECRET_METADATA, SecretCodecs.GET_REQUEST::decode, GetSecretRequest::path, routes::details,
                code -> SecretNameCodecs.DETAILS.encode(SecretDetails.failed(code)))
                .checked(request -> SecretPaths.fault(request.path()))));
  }

  private static @Nullable String fault(ListNamesRequest request) {
    return request.limit() < 0 || request.limit() > Limits.MAX_NAMES
        ? "limit must be 1 to " + Limits.MAX_NAMES + ", not " + request.limit()
        : null;
  }

  private HttpResponse names(Call call, ListNamesRequest request) throws Exception {
    int limit = request.limit() == 0 ? Limits.MAX_NAMES : (int) request.limit();
    Result<SecretNames.Page> found = names.find(call, new SecretNames.Wanted(request.prefix(), request.deep(),
        request.contains(), request.withDeleted(), request.after(), limit));
    List<ListNamesAnswer.Name> page = found.value().names().stream()
        .map(name -> new ListNamesAnswer.Name(name.path(), name.folder(), name.deleted())).toList();
    return Responses.json(SecretNameCodecs.NAMES_ANSWER.encode(new ListNamesAnswer(page, found.value().next(), null)),
        found.position());
  }

  private HttpResponse details(Call call, GetSecretRequest request) throws Exception {
    TenantPath place = TenantPath.parse(request.path());
    Result<SecretVersions.Described> found = versions.describe(call, place, Limits.MAX_VERSIONS_DESCRIBED);
    try (SecretVersions.Described described = found.value()) {
      Secret secret = described.secret();
      List<SecretDetails.Version> all = new ArrayList<>();
      for (SecretVersions.Version version : described.versions()) {
        all.add(version(version));
      }
      return Responses.json(SecretNameCodecs.DETAILS.encode(new SecretDetails(place.full(), secret.current(),
          secret.maxVersions(), Clocks.instant(secret.created()), Clocks.instant(secret.updated()),
          described.read(), all, null)),
          found.position());
    }
  }

  private static SecretDetails.Version version(SecretVersions.Version version) throws BadMessageException {
    Secret.Version state = version.state();
    long ended = state.destroyed() != 0 ? state.destroyed() : state.deleted();
    State readersGet = state.live() ? State.LIVE : state.hidden() ? State.DELETED : State.DESTROYED;
    return new SecretDetails.Version(state.number(), readersGet, version.restorable(), Clocks.instant(state.created()),
        ended == 0 ? null : Clocks.instant(ended), version.writtenBy(), keys(version.value()));
  }

  private static List<String> keys(@Nullable SecretValue value) throws BadMessageException {
    if (value == null) {
      return List.of();
    }
    try (SecretValues values = ValuesJson.decode(value.json())) {
      return values == null ? List.of() : List.copyOf(values.names());
    }
  }
}
