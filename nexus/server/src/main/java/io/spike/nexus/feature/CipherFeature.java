package io.spike.nexus.feature;

import io.spike.nexus.api.spike.CipherRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TransitSettingsRoutes;
import io.spike.nexus.api.vault.TransitApi;
import io.spike.nexus.cipher.CipherKeyImport;
import io.spike.nexus.cipher.TenantCipher;
import io.spike.nexus.seal.TenantRotations;
import io.spike.nexus.transit.TransitCipher;
import io.spike.nexus.transit.TransitKeys;
import io.spike.nexus.transit.VaultKeyImports;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Creates the services and HTTP routes for encryption as a service: the cipher, and Vault's transit engine. */
public final class CipherFeature {

  private CipherFeature() {}

  public static TransitApi transit(NodeContext node) {
    return new TransitApi(transitKeys(node),
        new TransitCipher(node.store(), node.tenants(), node.reader(), node.writer(), node.clock(),
            TenantRotations.MAX_ENTRIES, node.id()));
  }

  public static List<SpikeRoute<?>> routes(NodeContext node, TenantRotations rotations) throws IOException {
    List<SpikeRoute<?>> routes = new ArrayList<>(CipherRoutes.of(
        new TenantCipher(node.store(), node.tenants(), node.reader(), node.writer(), node.config().maxCipherBytes(),
            node.config().dataDirectory().resolve("spool"), rotations::countEncryption),
        new CipherKeyImport(node.store(), node.tenants(), node.reader(), node.writer())));
    if (!node.config().isLite()) {
      routes.addAll(TransitSettingsRoutes.of(transitKeys(node),
          new VaultKeyImports(node.store(), node.tenants(), node.reader(), node.writer(), node.clock())));
    }
    return routes;
  }

  private static TransitKeys transitKeys(NodeContext node) {
    return new TransitKeys(node.store(), node.tenants(), node.reader(), node.writer(), node.clock());
  }
}
