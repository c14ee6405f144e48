package io.spike.store.audit;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.spike.store.proposal.Mutation;

/**
 * Record denials of one caller.
 *
 * @param path of the secret asked for, or the route where there is none
 * @param operation what was asked, a word such as {@code read}
 * @param reason id of the request that was denied, of several the last one's; so whoever was denied can name it
 * @param command how many and when
 */
public record DenialMutation(String path, String operation, String reason, AuditEvent.AccessDenied command)
    implements
      Mutation {

  /** Of requests that are not known. */
  public DenialMutation(String path, String operation, AuditEvent.AccessDenied command) {
    this(path, operation, "", command);
  }

  @Override
  public byte[] content() {
    return operation.getBytes(UTF_8);
  }
}
