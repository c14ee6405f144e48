package io.spike.nexus.seal;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.store.crypto.Crypto;
import io.spike.store.crypto.SecretBytes;
import io.spike.store.proposal.Caller;
import org.junit.jupiter.api.Test;

class SealTaskTest {

  private static byte[] forwarded(Caller caller) {
    try (SecretBytes shard = Crypto.randomKey()) {
      return new KeyPeerRequest.SubmitShard(7, 1, shard, caller, 1000, "").encode();
    }
  }

  private static Caller received(byte[] message) {
    KeyPeerRequest.SubmitShard task = (KeyPeerRequest.SubmitShard) KeyPeerRequest.decode(message);
    task.shard().close();
    return task.caller();
  }

  @Test
  void forwardedUnsealShardKeepsTokenUserAndLoginNameOfCaller() {
    Caller caller = new Caller("spiffe://a/b", "role r", "10.0.0.1", "spiffe://a/c", "idp:\uD83D\uDE00");
    assertThat(received(forwarded(caller))).isEqualTo(caller);
  }
}
