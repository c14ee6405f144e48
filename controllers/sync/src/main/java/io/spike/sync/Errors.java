package io.spike.sync;

import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.spike.client.SpikeException;
import java.util.stream.Collectors;

/** Describes exceptions without quoting values. Messages of fabric8, Jackson and admission webhooks can contain a whole Secret. */
final class Errors {

  private static final int MAX_EXCERPT = 200;

  private Errors() {}

  /** Shortens text that a tenant controls to one line of printable ASCII. Messages are logged, and kept for each failing Secret. */
  static String excerpt(String text) {
    return (text.length() > MAX_EXCERPT ? text.substring(0, MAX_EXCERPT) + "..." : text).replaceAll("[^ -~]", "?");
  }

  static String describe(Throwable error) {
    Throwable root = error;
    for (Throwable cause = error; cause != null; cause = cause.getCause()) {
      if (cause instanceof SpikeException) {
        return "SPIKE: " + cause.getMessage();
      }
      if (cause instanceof KubernetesClientException failure && failure.getCode() > 0) {
        return "Kubernetes responded with " + failure.getCode() + details(failure) + advice(failure.getCode());
      }
      root = cause;
    }
    return (error instanceof KubernetesClientException ? "the request to Kubernetes failed: " : "")
        + root.getClass().getName();
  }

  private static String details(KubernetesClientException failure) {
    Status status = failure.getStatus();
    if (status == null || status.getDetails() == null) {
      return "";
    }
    String fields = status.getDetails().getCauses().stream().filter(cause -> cause.getField() != null)
        .map(cause -> cause.getField() + ": " + cause.getReason()).collect(Collectors.joining(", "));
    return fields.isEmpty() ? "" : " (" + excerpt(fields) + ")";
  }

  private static String advice(int status) {
    return status == 403 ? "; check that the namespace exists, and its Role, quota and admission policies" : "";
  }
}
