package io.spike.nexus.config;

import io.spike.raft.model.Member;
import java.net.URI;

/**
 * A cluster member, as configured on every node.
 *
 * @param raft its name and Raft address
 * @param address its client address, {@code https://host:port}
 */
public record ClusterMember(Member raft, URI address) {

  public String name() {
    return raft.id();
  }

  /** Parses {@code name@raft-host:port=https://host:port}; throws {@link IllegalArgumentException} with one sentence. */
  static ClusterMember parse(String text) {
    int at = text.indexOf('@');
    int equals = text.indexOf('=', at + 1);
    if (at < 1 || equals < 0) {
      throw new IllegalArgumentException("'" + text + "' is not of the form name@raft-host:port=https://host:port");
    }
    return new ClusterMember(new Member(text.substring(0, at), text.substring(at + 1, equals)),
        HttpsUrl.parse(text.substring(equals + 1)));
  }
}
