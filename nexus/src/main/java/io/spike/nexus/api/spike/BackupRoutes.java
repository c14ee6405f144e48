package io.spike.nexus.api.spike;

import static io.spike.nexus.api.spike.SpikeRoute.octets;

import io.spike.api.Routes;
import io.spike.nexus.access.Operation;
import io.spike.nexus.backup.BackupRequests;
import io.spike.nexus.call.Result;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import java.util.List;

/** Our routes of backups: bytes out, and bytes in. */
final class BackupRoutes {

  private BackupRoutes() {}

  static List<SpikeRoute> of(BackupRequests backups) {
    return List.of(
        octets(Routes.BACKUP_SAVE, Route.streamed(Operation.BACKUP_SAVE, Routes.BACKUP_SAVE, (call, _) -> {
          Result<BackupRequests.Saved> saved = backups.save(call);
          return Responses.octets(new HttpResponse.Streamed(saved.value().length(), saved.value().bytes()),
              saved.position());
        })),
        octets(Routes.BACKUP_RESTORE,
            new Route<>(Operation.BACKUP_RESTORE, Route.body(byte[]::clone), _ -> Routes.BACKUP_RESTORE,
                (call, part) -> Responses.done(backups.fill(call, part))).authorizedFirstBy(Routes.BACKUP_RESTORE)
                .inEveryState()));
  }
}
