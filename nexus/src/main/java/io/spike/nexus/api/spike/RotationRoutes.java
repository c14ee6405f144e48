package io.spike.nexus.api.spike;

import io.spike.api.ListRotationsRequest;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationRule;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.nexus.inspect.exposure.RotationHolderReport;
import io.spike.nexus.secret.RotationService;
import io.spike.nexus.secret.SecretNames;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for rotation rules and their status. */
public final class RotationRoutes {

  private static final long MAX_LEASE_SECONDS = 3600;

  private RotationRoutes() {}

  public static List<SpikeRoute<?>> of(RotationService rotations, SecretNames names) {
    return List.of(
        SpikeRoute.route(RotationEndpoints.SET_ROTATION, rotations::set).authorizedOn(SetRotationRequest::path)
            .validatedBy(RotationRoutes::validationError),
        SpikeRoute.route(RotationEndpoints.ROTATE_SECRET, rotations::request).authorizedOn(RotateSecretRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.RESUME_ROTATION, rotations::resume).authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.REPORT_ROTATION, rotations::report).authorizedOn(RotationReportRequest::path)
            .validatedBy(report -> report.leaseSeconds() < 0 || report.leaseSeconds() > MAX_LEASE_SECONDS
                ? "leaseSeconds must be 0 to " + MAX_LEASE_SECONDS
                : SecretPaths.validationError(report.path())),
        SpikeRoute
            .route(RotationEndpoints.LIST_ROTATIONS,
                (call, request) -> names.rotations(call, request.prefix(), request.after()))
            .authorizedOn(ReservedPaths.SECRETS).auditedAs(ListRotationsRequest::prefix));
  }

  public static SpikeRoute<?> of(RotationHolderReport holders) {
    return SpikeRoute.route(RotationEndpoints.ROTATION_HOLDERS, (call, request) -> holders.find(call, request.path()))
        .authorizedOn(ReadMetadataRequest::path).validatedBy(request -> SecretPaths.validationError(request.path()));
  }

  private static @Nullable String validationError(SetRotationRequest request) {
    RotationRule rule = request.rule();
    String path = SecretPaths.validationError(request.path());
    return path != null || rule == null ? path : rule.validationError();
  }
}
