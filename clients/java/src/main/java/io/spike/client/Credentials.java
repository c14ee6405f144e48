package io.spike.client;

import io.spike.identity.SvidSource;
import io.spike.identity.TrustBundle;

/**
 * How a client authenticates itself, and where it gets the CA certificates that authenticate Nexus, the SPIKE server.
 */
public sealed interface Credentials {

  /** Mutual TLS with an X.509-SVID. The client does not close {@code source}. */
  record Svid(SvidSource source) implements Credentials {}

  /**
   * A bearer token, for the port on which a node accepts tokens (its token listener). The client sends it only to the
   * configured addresses.
   */
  record Token(TrustBundle bundle, TokenSource source) implements Credentials {

    /** Omits the source, whose own text might contain the token. */
    @Override
    public String toString() {
      return "Token[" + bundle + "]";
    }
  }
}
