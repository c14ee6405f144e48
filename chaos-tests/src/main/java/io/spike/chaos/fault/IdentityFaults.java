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
  static void expireCertificate(FaultInjection step, Server node) throws IOException, InterruptedException {
    node.stopWorkloadApi();
    Await.until("the SVID of " + node + " has expired", () -> {
      double expiry = step.environment().monitor().metric(node, "spike_svid_expiry_seconds");
      return expiry > 0 && expiry < Instant.now().getEpochSecond();
    });
    step.holdFault();
    node.startWorkloadApi();
  }

  /** In the order that SPIRE uses: publish the new CA, sign with it, remove the old one. */
  static void rotateAuthority(FaultInjection step) throws InterruptedException {
    DevAuthority authority = step.cluster().identities().authority();
    authority.prepareAuthority();
    Thread.sleep(step.duration().dividedBy(2));
    authority.rotateAuthority();
    Thread.sleep(step.duration().dividedBy(2));
    authority.retireOldAuthorities();
  }
}
