package io.spike.api.endpoint;

import io.spike.api.AcknowledgeGapsRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.IncidentReportResponse;
import io.spike.api.IncidentRequest;
import io.spike.api.IncidentResponse;
import io.spike.api.LeakedValueRequest;
import io.spike.api.LeakedValueResponse;
import io.spike.api.ListIncidentsRequest;
import io.spike.api.ListIncidentsResponse;
import io.spike.api.MarkPlanRequest;
import io.spike.api.MarkPlanResponse;
import io.spike.api.OpenIncidentRequest;
import io.spike.api.OpenIncidentResponse;
import io.spike.api.ReplacementPlanRequest;
import io.spike.api.ReplacementPlanResponse;
import io.spike.api.ResolveIncidentRequest;
import io.spike.api.RewritePlanRequest;
import io.spike.api.RewritePlanResponse;
import io.spike.api.Routes;

/**
 * Endpoints for incidents. A tenant's pilots and auditors see only that tenant's. A request that scans responds within three
 * seconds; repeat it with {@code after} until {@code next} is empty.
 */
public final class IncidentEndpoints {

  /** Open an incident, unless one about the same subject and period is open. Blocks nobody. */
  public static final Endpoint<OpenIncidentRequest, OpenIncidentResponse> OPEN_INCIDENT = Endpoint
      .write(Routes.INCIDENTS, OpenIncidentRequest.class, OpenIncidentResponse.class, "incident change");

  /** List the items that a new incident would have, without storing it. */
  public static final Endpoint<OpenIncidentRequest, IncidentResponse> PREVIEW_INCIDENT = Endpoint
      .read(Routes.INCIDENTS, OpenIncidentRequest.class, IncidentResponse.class, "incident read").withAction("preview");

  /**
   * Find the secrets, tokens and secret IDs that match a leaked value or file, and open an incident about them, unless an
   * open one has them all. Stores nothing if there is no match.
   */
  public static final Endpoint<LeakedValueRequest, LeakedValueResponse> OPEN_VALUE_INCIDENT = Endpoint
      .write(Routes.INCIDENTS, LeakedValueRequest.class, LeakedValueResponse.class, "incident change")
      .withAction("value");

  /** Scan an incident for new items, and get all with their present state. */
  public static final Endpoint<IncidentRequest, IncidentResponse> GET_INCIDENT = Endpoint
      .read(Routes.INCIDENTS, IncidentRequest.class, IncidentResponse.class, "incident read")
      .withAction(Routes.ACTION_GET);

  /** List incidents. */
  public static final Endpoint<ListIncidentsRequest, ListIncidentsResponse> LIST_INCIDENTS = Endpoint
      .read(Routes.INCIDENTS, ListIncidentsRequest.class, ListIncidentsResponse.class, "incident read")
      .withAction(Routes.ACTION_LIST);

  /**
   * Scan an incident, and plan where a credential's new value may be written. Changes no secret. Returns 404 unless the caller
   * is an administrator who may read the credential.
   */
  public static final Endpoint<ReplacementPlanRequest, ReplacementPlanResponse> PLAN_REPLACEMENT = Endpoint
      .read(Routes.INCIDENTS, ReplacementPlanRequest.class, ReplacementPlanResponse.class, "incident read")
      .withAction("replacement");

  /**
   * Like {@code replacement}, but also returns the new versions for the caller to write. Needs the read permission on each
   * secret, and is recorded as those reads.
   */
  public static final Endpoint<RewritePlanRequest, RewritePlanResponse> PLAN_REWRITE = Endpoint
      .read(Routes.INCIDENTS, RewritePlanRequest.class, RewritePlanResponse.class, "incident read")
      .withAction("rewrite");

  /** Scan an incident, and list the non-secret marks that some of its rows would need. Stores no reason. */
  public static final Endpoint<MarkPlanRequest, MarkPlanResponse> PREVIEW_MARKS = Endpoint
      .read(Routes.INCIDENTS, MarkPlanRequest.class, MarkPlanResponse.class, "incident read")
      .withAction("preview-marks");

  /**
   * Record the reason for marking rows as not secret, and get the marks, which the caller then sets. Returns 400 without a
   * reason if a row looks like a credential. The subject is denied.
   */
  public static final Endpoint<MarkPlanRequest, MarkPlanResponse> PLAN_MARKS = Endpoint
      .write(Routes.INCIDENTS, MarkPlanRequest.class, MarkPlanResponse.class, "incident change").withAction("marks");

  /** Resolve items, all or none. Returns 409 if one has changed or needs {@code force}. The subject is denied. */
  public static final Endpoint<ResolveIncidentRequest, EmptyAnswer> RESOLVE_INCIDENT = Endpoint
      .write(Routes.INCIDENTS, ResolveIncidentRequest.class, EmptyAnswer.class, "incident change")
      .withAction("resolve");

  /** Scan an incident and close it. Returns 409 if an item is not resolved. The subject is denied. */
  public static final Endpoint<IncidentRequest, IncidentResponse> CLOSE_INCIDENT = Endpoint
      .write(Routes.INCIDENTS, IncidentRequest.class, IncidentResponse.class, "incident change").withAction("close");

  /**
   * Scan an incident, and close it as a mistake, with a reason. Returns 409 if a record names its subject, or records may be
   * missing. Needs feature level 8.
   */
  public static final Endpoint<IncidentRequest, IncidentResponse> DISCARD_INCIDENT = Endpoint
      .write(Routes.INCIDENTS, IncidentRequest.class, IncidentResponse.class, "incident change").withAction("discard");

  /** Scan an incident, and get its signed report. See docs/reference/verify.md. */
  public static final Endpoint<IncidentRequest, IncidentReportResponse> REPORT_INCIDENT = Endpoint
      .read(Routes.INCIDENTS, IncidentRequest.class, IncidentReportResponse.class, "incident read")
      .withAction("report");

  /** Acknowledge gaps of the rotation debt, for the caller's tenant or, as a superuser, for the cluster's reports. */
  public static final Endpoint<AcknowledgeGapsRequest, EmptyAnswer> ACKNOWLEDGE_GAPS = Endpoint
      .write(Routes.INCIDENTS, AcknowledgeGapsRequest.class, EmptyAnswer.class, "incident change")
      .withAction("acknowledge");

  private IncidentEndpoints() {}
}
