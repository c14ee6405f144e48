package io.spike.client.audit;

import io.spike.identity.ProtobufFields;

/**
 * The payload of a log entry that records who did what and why (payload number 1). Absent fields are empty.
 *
 * @param actor the caller's SPIFFE ID
 * @param path a path within the tenant, or a tenant's name
 * @param policy the policy that decided
 * @param reason the reason given by the caller
 * @param address the client's address
 * @param operation set if the entry's kind does not imply it
 * @param presenter SPIFFE ID of the client certificate, if it presented the actor's token
 * @param login {@code ISSUER:SUBJECT} if the actor logged in through a trusted issuer
 */
record Descriptor(String actor, String path, String policy, String reason, String address, String operation,
    String presenter, String login) {

  /** Parses the protobuf message, skipping unknown fields. */
  static Descriptor read(byte[] message) throws UnprovenException {
    ProtobufFields<UnprovenException> fields = ProtobufFields.read(message, UnprovenException::malformedPayload);
    return new Descriptor(fields.text(1), fields.text(2), fields.text(3), fields.text(4), fields.text(5),
        fields.text(6), fields.text(7), fields.text(8));
  }
}
