package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;
import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.Limits;
import io.spike.api.ReadTypedRequest;
import io.spike.api.ReadTypedResponse;
import io.spike.api.SearchSecretsRequest;
import io.spike.api.SearchSecretsResponse;
import io.spike.api.WriteTypedRequest;
import io.spike.api.WriteTypedResponse;
import io.spike.api.endpoint.SecretEndpoints;
import io.spike.api.secret.AttributeRules;
import io.spike.api.wire.RawJson;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.secret.LabelSelector;
import io.spike.nexus.secret.SecretFilter;
import io.spike.nexus.secret.SecretPaths;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.TypedWrite;
import io.spike.store.crypto.Crypto;
import io.spike.store.policy.ReservedPaths;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes that read, write and search secrets together with their attributes, such as type, labels and validity
 * period.
 */
public final class TypedSecretRoutes {

  private final SecretService secrets;

  private TypedSecretRoutes(SecretService secrets) {
    this.secrets = secrets;
  }

  public static List<SpikeRoute<?>> of(SecretService secrets) {
    TypedSecretRoutes routes = new TypedSecretRoutes(secrets);
    return List.of(
        rawRoute(SecretEndpoints.READ_TYPED, routes::read).authorizedOn(ReadTypedRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        route(SecretEndpoints.WRITE_TYPED, routes::write).authorizedOn(WriteTypedRequest::path)
            .validatedBy(TypedSecretRoutes::validationError),
        route(SecretEndpoints.SEARCH_SECRETS, routes::search).authorizedOn(ReservedPaths.SECRETS)
            .auditedAs(SearchSecretsRequest::prefix)
            .validatedBy(request -> SecretNameRoutes.limitError(request.limit())));
  }

  private HttpResponse read(Call call, ReadTypedRequest request) throws Exception {
    Result<SecretService.ValueWithAttributes> found = secrets.readTyped(call, TenantPath.parse(request.path()),
        request.ignoreValidity());
    try (SecretService.ValueWithAttributes typed = found.value()) {
      byte[] json = typed.value().json();
      return Responses.json(SecretEndpoints.READ_TYPED.responseCodec().encode(
          new ReadTypedResponse(typed.secret().info(request.path()), RawJson.of(json).isNull() ? null : json, null,
              !typed.secret().metadata().customMetadata().isEmpty(), typed.isKnownNewest())),
          found.position());
    }
  }

  private static @Nullable String validationError(WriteTypedRequest request) {
    return request.attributes() == null
        ? "attributes must be a JSON object"
        : Stream
            .of(SecretPaths.validationError(request.path()), AttributeRules.check(request.path(), request.attributes()),
                AttributeRules.time("creationTimestamp", request.creationTimestamp()),
                AttributeRules.time("lastUpdated", request.lastUpdated()),
                AttributeRules.time("renewBy", request.renewBy()),
                request.renewBy() != null && request.clearRenewBy() ? "renewBy cannot be used with clearRenewBy" : null)
            .filter(Objects::nonNull).findFirst()
            .orElse(null);
  }

  private Result<WriteTypedResponse> write(Call call, WriteTypedRequest request) throws Exception {
    byte[] json = request.data() == null ? null : SecretEditRoutes.requireSizeLimit(RawJson.of(request.data()).bytes());
    try {
      return secrets.writeTyped(call, TenantPath.parse(request.path()),
          new TypedWrite(Objects.requireNonNull(request.attributes()), json, request.revision(),
              request.creationTimestamp(), request.lastUpdated(), request.renewBy(), request.clearRenewBy()))
          .map(changed -> new WriteTypedResponse(changed.state().info(request.path()), null,
              Stream.of(secrets.kubernetesWarning(call, changed.state(), json), changed.warning())
                  .filter(text -> !text.isEmpty()).collect(Collectors.joining("; "))));
    } finally {
      if (json != null) {
        Crypto.wipe(json);
      }
    }
  }

  private Result<SearchSecretsResponse> search(Call call, SearchSecretsRequest request) throws Exception {
    SecretFilter filter = new SecretFilter(request.type(), LabelSelector.parse(request.selector()),
        request.expiresBefore(), request.due());
    return secrets.names()
        .search(call, request.prefix(), filter, request.after(),
            request.limit() == 0 ? Limits.MAX_NAMES : (int) request.limit())
        .map(page -> new SearchSecretsResponse(page.secrets(), page.next(), page.skippedTenants(), null));
  }
}
