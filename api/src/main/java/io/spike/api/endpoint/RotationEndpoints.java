package io.spike.api.endpoint;

import io.spike.api.DerivedKeyGrantsResponse;
import io.spike.api.ListRotationsRequest;
import io.spike.api.ListRotationsResponse;
import io.spike.api.ReadMetadataRequest;
import io.spike.api.RevocationImpactResponse;
import io.spike.api.RotateSecretRequest;
import io.spike.api.RotationCopiesResponse;
import io.spike.api.RotationHoldersResponse;
import io.spike.api.RotationPlanRequest;
import io.spike.api.RotationPlanResponse;
import io.spike.api.RotationReportRequest;
import io.spike.api.RotationResponse;
import io.spike.api.RotationTestReport;
import io.spike.api.Routes;
import io.spike.api.SetRotationRequest;

/** Endpoints for the rotation of secrets. Nexus stores rules and their status; the rotation controller does the work. */
public final class RotationEndpoints {

  /** Set or remove a secret's rotation rule. Its metadata and details include the rule. */
  public static final Endpoint<SetRotationRequest, RotationResponse> SET_ROTATION = Endpoint
      .write(Routes.SECRETS_ROTATION, SetRotationRequest.class, RotationResponse.class, "secret terms");

  /**
   * Request a rotation now. It is done once {@code completed} reaches this response's {@code requested}. A request
   * without {@code revoke} joins an unfinished rotation.
   */
  public static final Endpoint<RotateSecretRequest, RotationResponse> ROTATE_SECRET = Endpoint
      .write(Routes.SECRETS_ROTATION, RotateSecretRequest.class, RotationResponse.class, "secret terms")
      .withAction("rotate");

  /** Let a rule that has been waiting since a restore continue, with its schedule and any unfinished rotation. */
  public static final Endpoint<ReadMetadataRequest, RotationResponse> RESUME_ROTATION = Endpoint
      .write(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, RotationResponse.class, "secret terms")
      .withAction("resume");

  /** List the rotation rules of secrets whose metadata the caller may read. A page can be empty even if more pages follow. */
  public static final Endpoint<ListRotationsRequest, ListRotationsResponse> LIST_ROTATIONS = Endpoint
      .read(Routes.SECRETS_ROTATION, ListRotationsRequest.class, ListRotationsResponse.class, "secret names")
      .withAction(Routes.ACTION_LIST);

  /** Report a controller's progress. Also needs the put permission. Fails with a conflict if the report is outdated. */
  public static final Endpoint<RotationReportRequest, RotationResponse> REPORT_ROTATION = Endpoint
      .write(Routes.SECRETS_ROTATION, RotationReportRequest.class, RotationResponse.class, "rotation report")
      .withAction("report");

  /** List the readers that may still use a secret's previous credential. Also needs the metadata permission. */
  public static final Endpoint<ReadMetadataRequest, RotationHoldersResponse> ROTATION_HOLDERS = Endpoint
      .read(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, RotationHoldersResponse.class, "rotation holders")
      .withAction("holders");

  /** Request a test of the published credential, even if it was rejected. It is done once the status has a {@code login}. */
  public static final Endpoint<ReadMetadataRequest, RotationResponse> TEST_ROTATION = Endpoint
      .write(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, RotationResponse.class, "secret terms")
      .withAction("test");

  /** Report a controller's test. Also needs the put permission. Fails with a conflict if the report is outdated. */
  public static final Endpoint<RotationTestReport, RotationResponse> REPORT_ROTATION_TEST = Endpoint
      .write(Routes.SECRETS_ROTATION, RotationTestReport.class, RotationResponse.class, "rotation report")
      .withAction("report-test");

  /** List the derived keys in other secrets that a controller may write now. Also needs the metadata permission. */
  public static final Endpoint<ReadMetadataRequest, DerivedKeyGrantsResponse> DERIVED_KEY_GRANTS = Endpoint
      .read(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, DerivedKeyGrantsResponse.class, "rotation holders")
      .withAction("grants");

  /** List the copies of a secret's credential that its rule does not update. */
  public static final Endpoint<ReadMetadataRequest, RotationCopiesResponse> ROTATION_COPIES = Endpoint
      .read(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, RotationCopiesResponse.class, "secret metadata")
      .withAction("copies");

  /** List the copies and derived keys that a revocation would leave with a dead credential. */
  public static final Endpoint<ReadMetadataRequest, RevocationImpactResponse> REVOCATION_IMPACT = Endpoint
      .read(Routes.SECRETS_ROTATION, ReadMetadataRequest.class, RevocationImpactResponse.class, "secret metadata")
      .withAction("impact");

  /** Plan the rotations of exposed secrets, with what each one breaks. Changes nothing. Needs the metadata permission on each. */
  public static final Endpoint<RotationPlanRequest, RotationPlanResponse> PLAN_ROTATIONS = Endpoint
      .read(Routes.SECRETS_ROTATION, RotationPlanRequest.class, RotationPlanResponse.class, "secret names")
      .withAction("plan");

  private RotationEndpoints() {}
}
