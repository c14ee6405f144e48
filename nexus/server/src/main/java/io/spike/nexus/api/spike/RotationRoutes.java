package io.spike.nexus.api.spike;

import io.spike.api.ListRotationsRequest;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RotateSecretRequest;
import io.spike.api.RotationObservation;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationRule;
import io.spike.api.RotationTestReport;
import io.spike.api.SetRotationRequest;
import io.spike.api.endpoint.RotationEndpoints;
import io.spike.nexus.inspect.access.DerivedKeyGrants;
import io.spike.nexus.inspect.exposure.RotationHolderReport;
import io.spike.nexus.inspect.exposure.RotationPlanner;
import io.spike.nexus.inspect.exposure.UnmanagedCopyReport;
import io.spike.nexus.secret.RotationReports;
import io.spike.nexus.secret.RotationService;
import io.spike.nexus.secret.SecretNames;
import io.spike.nexus.secret.SecretPaths;
import io.spike.store.policy.ReservedPaths;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** HTTP routes for rotation rules and their status. */
public final class RotationRoutes {

  private static final long MAX_LEASE_SECONDS = 3600;
  private static final int MAX_ID_LENGTH = 64;

  private RotationRoutes() {}

  public static List<SpikeRoute<?>> of(RotationService rotations, RotationReports reports, SecretNames names) {
    return List.of(
        SpikeRoute.route(RotationEndpoints.SET_ROTATION, rotations::set).authorizedOn(SetRotationRequest::path)
            .validatedBy(RotationRoutes::validationError),
        SpikeRoute.route(RotationEndpoints.ROTATE_SECRET, rotations::request).authorizedOn(RotateSecretRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.RESUME_ROTATION, rotations::resume).authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.TEST_ROTATION, rotations::requestTest)
            .authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.REPORT_ROTATION, reports::rotation).authorizedOn(RotationReportRequest::path)
            .validatedBy(report -> reportError(report.path(), report.leaseSeconds(), report.observation())),
        SpikeRoute.route(RotationEndpoints.REPORT_ROTATION_TEST, reports::test).authorizedOn(RotationTestReport::path)
            .validatedBy(report -> report.id().isEmpty() || report.id().length() > MAX_ID_LENGTH
                ? "id must have 1 to " + MAX_ID_LENGTH + " characters"
                : reportError(report.path(), report.leaseSeconds(), report.observation())),
        SpikeRoute
            .route(RotationEndpoints.LIST_ROTATIONS,
                (call, request) -> names.rotations(call, request.prefix(), request.after()))
            .authorizedOn(ReservedPaths.SECRETS).auditedAs(ListRotationsRequest::prefix));
  }

  public static List<SpikeRoute<?>> of(RotationHolderReport holders, DerivedKeyGrants grants,
      UnmanagedCopyReport copies, RotationPlanner planner) {
    return List.of(
        SpikeRoute.route(RotationEndpoints.PLAN_ROTATIONS, planner::plan).authorizedOn(ReservedPaths.SECRETS),
        SpikeRoute.route(RotationEndpoints.ROTATION_HOLDERS, (call, request) -> holders.find(call, request.path()))
            .authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.DERIVED_KEY_GRANTS, (call, request) -> grants.find(call, request.path()))
            .authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute
            .route(RotationEndpoints.REVOCATION_IMPACT,
                (call, request) -> copies.findImpact(call, request.path(), grants))
            .authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())),
        SpikeRoute.route(RotationEndpoints.ROTATION_COPIES, (call, request) -> copies.find(call, request.path()))
            .authorizedOn(ReadMetadataRequest::path)
            .validatedBy(request -> SecretPaths.validationError(request.path())));
  }

  private static @Nullable String reportError(String path, long leaseSeconds,
      @Nullable RotationObservation observation) {
    if (leaseSeconds < 0 || leaseSeconds > MAX_LEASE_SECONDS) {
      return "leaseSeconds must be 0 to " + MAX_LEASE_SECONDS;
    }
    String invalid = SecretPaths.validationError(path);
    return invalid != null || observation == null ? invalid : observation.validationError();
  }

  private static @Nullable String validationError(SetRotationRequest request) {
    RotationRule rule = request.rule();
    if (rule == null && !request.removedDerivedKeys().isEmpty()) {
      return "removedDerivedKeys needs the rule; without it, the request would remove the whole rule";
    }
    String path = SecretPaths.validationError(request.path());
    return path != null || rule == null ? path : rule.validationError();
  }
}
