package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;

import io.spike.api.Routes;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.backup.BackupRequests;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import java.util.List;

/** HTTP routes for backup and restore, with binary bodies. */
public final class BackupRoutes {

  private BackupRoutes() {}

  public static List<SpikeRoute<?>> of(BackupRequests backups) {
    return List.of(
        SpikeRoute.streamingRoute(OperatorEndpoints.SAVE_BACKUP, Routes.BACKUP_SAVE, (call, _) -> {
          Result<BackupRequests.BackupStream> saved = backups.save(call);
          return Responses.octets(new HttpResponse.StreamedBody(saved.value().length(), saved.value().bytes()),
              saved.position());
        }),
        rawRoute(OperatorEndpoints.RESTORE_BACKUP,
            (call, chunk) -> Responses.emptySuccess(backups.restoreChunk(call, chunk)))
            .authorizedBeforeBodyOn(Routes.BACKUP_RESTORE).servedEvenIfNotReady());
  }
}
