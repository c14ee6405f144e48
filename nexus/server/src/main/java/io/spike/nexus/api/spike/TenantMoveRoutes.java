package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.route;

import io.spike.api.AsOf;
import io.spike.api.AuditGap;
import io.spike.api.Position;
import io.spike.api.Routes;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportRequest;
import io.spike.api.TenantRestoreAnswer;
import io.spike.api.TenantRestoreRequest;
import io.spike.api.endpoint.TenantEndpoints;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.query.AuditTrail;
import io.spike.nexus.move.TenantExport;
import io.spike.nexus.move.TenantImport;
import io.spike.nexus.move.TenantRestore;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.log.LogPosition;
import io.spike.store.move.ImportKey;
import io.spike.store.tenant.TenantPath;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * HTTP routes for restoring a tenant's secrets to an earlier time, and for moving a tenant to another cluster by export
 * and import. An export request's {@code taker} is the public import key of the receiving cluster.
 */
public final class TenantMoveRoutes {

  private final TenantRestore restore;
  private final TenantExport exports;
  private final TenantImport imports;
  private final AuditTrail trail;

  private TenantMoveRoutes(TenantRestore restore, TenantExport exports, TenantImport imports, AuditTrail trail) {
    this.trail = trail;
    this.restore = restore;
    this.exports = exports;
    this.imports = imports;
  }

  public static List<SpikeRoute<?>> of(TenantRestore restore, TenantExport exports, TenantImport imports,
      AuditTrail trail) {
    TenantMoveRoutes routes = new TenantMoveRoutes(restore, exports, imports, trail);
    return List.of(
        route(TenantEndpoints.TENANT_RESTORE, routes::restore)
            .authorizedOn(request -> TenantRestore.representativePath(request.path()))
            .auditedAs(TenantRestoreRequest::path).validatedBy(TenantMoveRoutes::validationError),
        route(TenantEndpoints.TENANT_IMPORT_KEY, (_, _) -> exports.importKey().map(key -> key + "\n"))
            .servedEvenIfNotReady(),
        route(TenantEndpoints.TENANT_EXPORT, routes::export)
            .authorizedOn(request -> TenantRestore.representativePath(tenantPathPrefix(request)))
            .auditedAs(TenantMoveRoutes::tenantPathPrefix).validatedBy(TenantMoveRoutes::validationError),
        route(TenantEndpoints.TENANT_IMPORT, routes::importChunk).authorizedOn(Routes.TENANTS)
            .validatedBy(request -> request.part() == null
                ? "part is required"
                : request.preparing() && !request.dryRun() ? "preparing requires dryRun" : null));
  }

  private static String tenantPathPrefix(TenantExportRequest request) {
    return "tenants/" + request.name() + "/";
  }

  private static @Nullable String validationError(TenantExportRequest request) {
    if (!TenantPath.NAME.matcher(request.name()).matches()) {
      return "name must be a valid tenant name";
    }
    try {
      ImportKey.parse(request.taker());
      return null;
    } catch (IllegalArgumentException e) {
      return "taker: " + e.getMessage();
    }
  }

  private Result<TenantExportAnswer> export(Call call, TenantExportRequest request) throws Exception {
    List<AuditGap> gaps = request.after().isEmpty() && !request.withoutHistory()
        ? trail.commitOpenCounts(call.deadline())
        : List.of();
    Result<TenantExport.Chunk> chunk = exports.exportChunk(call, request.name(), ImportKey.parse(request.taker()),
        request.after(), request.withoutHistory());
    return new Result<>(new TenantExportAnswer(chunk.value().encrypted(),
        chunk.value().next(), chunk.value().secrets(), chunk.value().versions(),
        chunk.value().omissions(), null, gaps), chunk.position());
  }

  private Result<TenantImportAnswer> importChunk(Call call, TenantImportRequest request) throws Exception {
    return imports.importChunk(call, Objects.requireNonNull(request.part()), request.logKey(),
        new TenantImport.Options(request.dryRun() && !request.preparing(), Set.copyOf(request.approved()),
            request.preparing()));
  }

  private static @Nullable String validationError(TenantRestoreRequest request) {
    String path = SecretPaths.validationError(TenantRestore.representativePath(request.path()));
    if (path != null) {
      return path;
    }
    try {
      AsOf.parse(request.to());
    } catch (IllegalArgumentException e) {
      return "to: " + e.getMessage();
    }
    try {
      position(request.seen());
      return null;
    } catch (IllegalArgumentException e) {
      return "seen: " + e.getMessage();
    }
  }

  private static Optional<Position> position(String text) {
    return text.isEmpty() ? Optional.empty() : Optional.of(Position.parse(text));
  }

  private Result<TenantRestoreAnswer> restore(Call call, TenantRestoreRequest request) throws Exception {
    Result<TenantRestore.Page> page = restore.restore(call, new TenantRestore.Request(request.path(),
        AsOf.parse(request.to()), position(request.seen()), request.after(), request.dryRun()));
    return new Result<>(new TenantRestoreAnswer(position(page.value().to()),
        position(page.value().concurrencyBaseline()), page.value().changes(), page.value().nextPath(), null,
        page.value().warnings()),
        page.position());
  }

  private static Position position(LogPosition position) {
    return new Position(position.clusterEpoch(), position.sequence());
  }
}
