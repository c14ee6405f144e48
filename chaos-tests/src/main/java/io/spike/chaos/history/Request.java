package io.spike.chaos.history;

import java.util.Map;

/**
 * A client's request, as recorded in the history of a fault test.
 *
 * @param key a secret's path; for a list, a folder; for a revocation workload, the name of the access that is revoked
 * @param id the request ID, unique in the run
 * @param expected the version that a check-and-set requires
 * @param data the fields to write
 */
public record Request(Workload workload, Action action, Api api, String key, String id, long expected,
    Map<String, String> data) {

  /** The field that holds the ID of the request that wrote a version. */
  public static final String REQUEST_ID_FIELD = "writer";
}
