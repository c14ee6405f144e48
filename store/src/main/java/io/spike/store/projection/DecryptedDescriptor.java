package io.spike.store.projection;

import io.spike.store.crypto.Payload;
import io.spike.store.proto.Descriptor;

/**
 * An entry's decrypted descriptor (who, what, why), with the data to verify it against the header's commitment. Absent
 * strings are empty.
 *
 * @param salt 32 bytes, not copied
 * @param content the committed protobuf message, not copied
 * @param actor SPIFFE ID of the requester
 * @param path relative to the tenant, or a tenant's name
 * @param policy the policy that decided
 * @param reason given by the caller
 * @param clientAddress as the node saw it
 * @param operation set if the kind does not imply it
 * @param presenter SPIFFE ID of the client certificate, if it presented another identity's token; otherwise empty
 * @param login {@code ISSUER:SUBJECT} if the caller logged in through a trusted issuer; otherwise empty
 */
public record DecryptedDescriptor(byte[] salt, byte[] content, String actor, String path, String policy, String reason,
    String clientAddress, String operation, String presenter, String login) {

  public static DecryptedDescriptor of(Payload.SaltedContent salted, Descriptor message) {
    return new DecryptedDescriptor(salted.salt(), salted.content(), message.getActor(), message.getPath(),
        message.getPolicy(), message.getReason(), message.getClientAddress(), message.getOperation(),
        message.getPresenter(), message.getLogin());
  }
}
