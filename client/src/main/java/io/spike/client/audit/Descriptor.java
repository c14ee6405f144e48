package io.spike.client.audit;

/**
 * Part 1 of an entry: who, what, why. Texts are empty where the entry has none.
 *
 * @param actor SPIFFE ID
 * @param path inside the tenant, or a tenant's name
 * @param policy that decided
 * @param reason given by the caller
 * @param address of the client
 * @param operation where the kind does not say it
 * @param presenter SPIFFE ID of the client certificate, if it presented the actor's token
 */
record Descriptor(String actor, String path, String policy, String reason, String address, String operation,
    String presenter) {

  /** Reads the protobuf message; fields that are not known are passed over. */
  static Descriptor read(byte[] message) throws UnprovenException {
    Fields fields = Fields.read(message);
    return new Descriptor(fields.text(1), fields.text(2), fields.text(3), fields.text(4), fields.text(5),
        fields.text(6), fields.text(7));
  }
}
