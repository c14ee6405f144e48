package io.spike.store.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.proposal.Mutation;

/**
 * A write that adds one caller's denied requests to the audit log.
 *
 * @param path the requested secret path, or the route if there is none
 * @param operation the requested operation, such as {@code read}
 * @param reason ID of the (last) denied request, so that the caller can refer to it
 * @param command count and times
 */
public record DenialMutation(String path, String operation, String reason, AuditEvent.AccessDenied command)
    implements
      Mutation {

  public DenialMutation(String path, String operation, AuditEvent.AccessDenied command) {
    this(path, operation, "", command);
  }

  @Override
  public byte[] content() {
    return operation.getBytes(UTF_8);
  }
}
