package io.spike.nexus.feature;

import io.spike.api.wire.ValuesJson;
import io.spike.nexus.api.spike.BatchRoutes;
import io.spike.nexus.api.spike.CacheWatchRoutes;
import io.spike.nexus.api.spike.CallerCapabilityRoutes;
import io.spike.nexus.api.spike.CopyRoutes;
import io.spike.nexus.api.spike.EnvFileRoutes;
import io.spike.nexus.api.spike.MountAliasRoutes;
import io.spike.nexus.api.spike.NonSecretKeyRoutes;
import io.spike.nexus.api.spike.OfflineCopyRoutes;
import io.spike.nexus.api.spike.RotationRoutes;
import io.spike.nexus.api.spike.SecretEditRoutes;
import io.spike.nexus.api.spike.SecretMetadataRoutes;
import io.spike.nexus.api.spike.SecretNameRoutes;
import io.spike.nexus.api.spike.SecretRoutes;
import io.spike.nexus.api.spike.SpikeRoute;
import io.spike.nexus.api.spike.TypedSecretRoutes;
import io.spike.nexus.api.spike.UndoRoutes;
import io.spike.nexus.api.spike.WatchRoutes;
import io.spike.nexus.copy.CallerReads;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.mount.MountAliases;
import io.spike.nexus.secret.CallerCapabilities;
import io.spike.nexus.secret.ManagedKeyWarnings;
import io.spike.nexus.secret.MetadataReader;
import io.spike.nexus.secret.OfflineCopies;
import io.spike.nexus.secret.RotationRecords;
import io.spike.nexus.secret.RotationReports;
import io.spike.nexus.secret.RotationService;
import io.spike.nexus.secret.SecretImport;
import io.spike.nexus.secret.SecretService;
import io.spike.nexus.secret.UndoService;
import io.spike.nexus.watch.Watches;
import io.spike.store.EventStore;
import java.util.ArrayList;
import java.util.List;

/** Creates the services and HTTP routes for secrets, their import from another deployment, and watches. */
public final class SecretFeature {

  final MetadataReader metadata;
  private final SecretImport imports;
  private final SecretService secrets;
  private final RotationRecords rotations;
  private final Watches watches;
  private final OfflineCopies offlineCopies;
  private final UndoService undo;
  private final MountAliases aliases;
  private final EventStore store;
  private final LogReader reader;
  private final boolean lite;

  public SecretFeature(NodeContext node, AuditFeature audit) {
    int maxVersions = node.config().maxSecretVersions();
    metadata = node.newMetadataReader();
    imports = new SecretImport(node.store(), node.tenants(), node.reader(), node.writer(), metadata, maxVersions);
    secrets = new SecretService(node.store(), node.tenants(), node.reader(), node.writer(), metadata, node.clock(),
        ValuesJson::differingNames, maxVersions, audit.trail::lastReadTime);
    rotations = new RotationRecords(node.store(), secrets, node.writer());
    watches = new Watches(node.store(), node.reader(), node.newMetadataReader(),
        Watches.MAX_EXPIRING_SECRETS);
    offlineCopies = new OfflineCopies(node.store(), node.reader(), metadata);
    undo = new UndoService(node.store(), node.reader(), metadata, secrets.names(),
        new ManagedKeyWarnings(node.store(), metadata, ValuesJson::differingNames));
    aliases = new MountAliases(node.store(), node.tenants(), node.reader(), node.writer());
    store = node.store();
    reader = node.reader();
    lite = node.config().isLite();
  }

  /** In lite mode (cipher API only) there are no secret routes, as in Go SPIKE. */
  public List<SpikeRoute<?>> routes() {
    List<SpikeRoute<?>> routes = new ArrayList<>(WatchRoutes.of(watches));
    if (!lite) {
      routes.addAll(SecretRoutes.of(secrets, imports));
      routes.addAll(SecretEditRoutes.of(secrets));
      routes.addAll(CacheWatchRoutes.of(watches));
      routes.addAll(OfflineCopyRoutes.of(offlineCopies));
      routes.addAll(SecretNameRoutes.of(secrets));
      routes.addAll(SecretMetadataRoutes.of(secrets));
      routes.addAll(NonSecretKeyRoutes.of(secrets));
      routes.addAll(TypedSecretRoutes.of(secrets));
      routes.addAll(CallerCapabilityRoutes.of(new CallerCapabilities(reader, metadata)));
      routes.addAll(RotationRoutes.of(new RotationService(rotations), new RotationReports(rotations), secrets.names()));
      routes.addAll(UndoRoutes.of(undo));
      routes.addAll(BatchRoutes.of());
      routes.addAll(CopyRoutes.of(call -> new CallerReads(call, store, reader, secrets)));
      routes.addAll(EnvFileRoutes.of(() -> store.state().position()));
      routes.addAll(MountAliasRoutes.of(aliases));
    }
    return routes;
  }

  public SecretService service() {
    return secrets;
  }

  /** The caller closes it. */
  public Watches watches() {
    return watches;
  }
}
