package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.rawRoute;

import io.spike.api.EmptyAnswer;
import io.spike.api.Routes;
import io.spike.api.endpoint.Endpoint;
import io.spike.api.endpoint.OperatorEndpoints;
import io.spike.nexus.backupservice.BackupDeletion;
import io.spike.nexus.backupservice.BackupRequests;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.store.log.RestoreMode;
import java.util.List;

/** HTTP routes for backup and restore, with binary bodies. */
public final class BackupRoutes {

  private BackupRoutes() {}

  public static List<SpikeRoute<?>> of(BackupRequests backups, BackupDeletion deletion) {
    return List.of(
        SpikeRoute.streamingRoute(OperatorEndpoints.SAVE_BACKUP, Routes.BACKUP_SAVE, (call, _) -> {
          Result<BackupRequests.BackupStream> saved = backups.save(call);
          return Responses.octets(new HttpResponse.StreamedBody(saved.value().length(), saved.value().bytes()),
              saved.position());
        }),
        restoreRoute(OperatorEndpoints.RESTORE_BACKUP, backups, RestoreMode.REPLACEMENT),
        restoreRoute(OperatorEndpoints.REHEARSE_BACKUP, backups, RestoreMode.REHEARSAL),
        SpikeRoute.route(OperatorEndpoints.RESTORE_PROGRESS, (_, _) -> backups.restoreProgress())
            .authorizedOn(Routes.BACKUP_RESTORE_PROGRESS).servedEvenIfNotReady(),
        SpikeRoute.route(OperatorEndpoints.DELETE_BACKUPS, deletion::delete).authorizedOn(Routes.BACKUP_DELETE)
            .validatedBy(BackupDeletion::validationError));
  }

  private static SpikeRoute<?> restoreRoute(Endpoint<byte[], EmptyAnswer> endpoint, BackupRequests backups,
      RestoreMode mode) {
    return rawRoute(endpoint, (call, chunk) -> Responses.emptySuccess(backups.restoreChunk(call, chunk, mode)))
        .authorizedBeforeBodyOn(endpoint.path()).servedEvenIfNotReady();
  }
}
