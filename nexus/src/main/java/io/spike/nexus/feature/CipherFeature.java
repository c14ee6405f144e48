package io.spike.nexus.feature;

import io.spike.nexus.api.spike.CipherRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.cipher.CipherKeyImport;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.seal.TenantRotations;
import java.io.IOException;
import java.util.List;

/** Creates the services and HTTP routes for encryption as a service, which is like Vault's transit engine. */
public final class CipherFeature {

  private CipherFeature() {}

  public static List<SpikeRoute<?>> routes(NodeContext node, TenantRotations rotations) throws IOException {
    return CipherRoutes.of(
        new TenantCipher(node.store(), node.tenants(), node.reader(), node.config().maxCipherBytes(),
            node.config().dataDirectory().resolve("spool"), rotations::countEncryption),
        new CipherKeyImport(node.store(), node.tenants(), node.reader(), node.writer()));
  }
}
