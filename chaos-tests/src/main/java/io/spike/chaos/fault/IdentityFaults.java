package io.spike.chaos.fault;

import io.spike.chaos.cluster.Await;
import io.spike.chaos.cluster.Server;
import io.spike.identity.dev.DevAuthority;
import java.io.IOException;
import java.time.Instant;

/** Certificate faults: a node's SVID expires, or the CA is rotated. */
final class IdentityFaults {

  private IdentityFaults() {}

  /** The node's SPIRE agent is down until its SVID, which must be short-lived, has expired. */
  static void expireCertificate(FaultInjection injection, Server node) throws IOException, InterruptedException {
    node.stopWorkloadApi();
    Await.until("the SVID of " + node + " has expired", () -> {
      double expiry = injection.environment().monitor().metric(node, "spike_svid_expiry_seconds");
      return expiry > 0 && expiry < Instant.now().getEpochSecond();
    });
    injection.holdFault();
    node.startWorkloadApi();
  }

  /** In the order that SPIRE uses: publish the new CA, sign with it, remove the old one. */
  static void rotateAuthority(FaultInjection injection) throws InterruptedException {
    DevAuthority authority = injection.cluster().identities().authority();
    authority.prepareAuthority();
    Thread.sleep(injection.duration().dividedBy(2));
    authority.rotateAuthority();
    Thread.sleep(injection.duration().dividedBy(2));
    authority.retireOldAuthorities();
  }
}
