package io.spike.nexus.api.vault;

import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.secret.SecretNames;

/** Lists a folder, for both KV versions. */
final class ListRoute {
  private static final String OMITTED_PATHS_WARNING = "Secrets whose path has an empty, '.' or '..' segment are not listed, because Vault's "
      + "clients cannot address them. See them with 'spike secret list'.";

  private ListRoute() {}

  /** See {@link SecretNames#folder}. */
  @FunctionalInterface
  interface Lister {
    Result<SecretNames.Folder> list(Call call, String tenant, String folder, boolean recursive, String after, int limit)
        throws Exception;
  }

  static Route<?> of(Lister lister, boolean recursive, VaultIndexCheck index) {
    return new Route<>(Operation.SECRET_NAMES, VaultRequest::read, VaultRequest::fullPath,
        index.requireIndexReached((call, request) -> list(lister, call, request, recursive)));
  }

  private static HttpResponse list(Lister lister, Call call, VaultRequest request, boolean recursive) throws Exception {
    String folder = request.path().isEmpty() || request.path().endsWith("/") ? request.path() : request.path() + "/";
    Result<SecretNames.Folder> found = lister.list(call, request.namespace(), folder, recursive,
        request.queryText("after"), Math.clamp(request.queryNumber("limit"), 0, Integer.MAX_VALUE));
    SecretNames.Folder listing = found.value();
    if (listing.hasOmittedPaths()) {
      request.warn(OMITTED_PATHS_WARNING);
    }
    if (listing.names().isEmpty()) {
      if (listing.hasOmittedPaths()) {
        return VaultEnvelope.warnings(404, call, found.position(), request.warnings());
      }
      throw Failure.notFound("no secrets found under this path");
    }
    return VaultEnvelope.data(call, request, found.position(), out -> MetadataRoutes.writeKeys(out, listing.names()));
  }
}
