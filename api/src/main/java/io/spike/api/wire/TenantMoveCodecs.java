package io.spike.api.wire;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportAnswer.Loss;
import io.spike.api.TenantImportRequest;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The messages by which a tenant moves to another cluster, see {@code openapi.yaml}. */
public final class TenantMoveCodecs {

  /** See {@link TenantExportRequest}. */
  public static final Codec<TenantExportRequest> EXPORT_REQUEST = new Message<>() {
    final Field<String> name = text("name", TenantExportRequest::name);
    final Field<String> taker = text("taker", TenantExportRequest::taker);
    final Field<String> after = text("after", TenantExportRequest::after).optional();

    @Override
    TenantExportRequest make(Found found) {
      return new TenantExportRequest(found.get(name), found.get(taker), found.get(after));
    }
  };

  private static final Message<Loss> LOSS = new Message<>() {
    final Field<String> what = text("what", Loss::what);
    final Field<String> why = text("why", Loss::why);

    @Override
    Loss make(Found found) {
      return new Loss(found.get(what), found.get(why));
    }
  };

  /** See {@link TenantExportAnswer}. */
  public static final Codec<TenantExportAnswer> EXPORT_ANSWER = new Message<>() {
    final Field<byte @Nullable []> part = bytes("part", TenantExportAnswer::part);
    final Field<String> next = text("next", TenantExportAnswer::next).optional();
    final Field<Long> secrets = number("secrets", TenantExportAnswer::secrets);
    final Field<Long> versions = number("versions", TenantExportAnswer::versions);
    final Field<List<Loss>> notCarried = list("notCarried", LOSS.kind(), TenantExportAnswer::notCarried).optional();
    final Field<@Nullable ErrorCode> err = err(TenantExportAnswer::err);

    @Override
    TenantExportAnswer make(Found found) {
      return new TenantExportAnswer(found.get(part), found.get(next), found.get(secrets), found.get(versions),
          found.get(notCarried),
          found.get(err));
    }
  };

  /** See {@link TenantImportRequest}. */
  public static final Codec<TenantImportRequest> IMPORT_REQUEST = new Message<>() {
    final Field<byte @Nullable []> part = bytes("part", TenantImportRequest::part);
    final Field<String> logKey = text("logKey", TenantImportRequest::logKey).optional();
    final Field<Boolean> dryRun = bool("dryRun", TenantImportRequest::dryRun).optional();

    @Override
    TenantImportRequest make(Found found) {
      return new TenantImportRequest(found.get(part), found.get(logKey), found.get(dryRun));
    }
  };

  /** See {@link TenantImportAnswer}. */
  public static final Codec<TenantImportAnswer> IMPORT_ANSWER = new Message<>() {
    final Field<String> tenant = text("tenant", TenantImportAnswer::tenant);
    final Field<String> logKey = text("logKey", TenantImportAnswer::logKey);
    final Field<Position> position = field("position", Kind.POSITION, TenantImportAnswer::position);
    final Field<Instant> time = field("time", Kind.TIME, TenantImportAnswer::time);
    final Field<String> file = text("file", TenantImportAnswer::file);
    final Field<Long> number = number("number", TenantImportAnswer::number);
    final Field<Boolean> last = bool("last", TenantImportAnswer::last);
    final Field<Long> versions = number("versions", TenantImportAnswer::versions);
    final Field<Long> versionsThere = number("versionsThere", TenantImportAnswer::versionsThere);
    final Field<Long> policies = number("policies", TenantImportAnswer::policies);
    final Field<Long> policiesThere = number("policiesThere", TenantImportAnswer::policiesThere);
    final Field<List<Loss>> notCarried = list("notCarried", LOSS.kind(), TenantImportAnswer::notCarried);
    final Field<byte @Nullable []> history = bytes("history", TenantImportAnswer::history).optional();
    final Field<@Nullable ErrorCode> err = err(TenantImportAnswer::err);

    @Override
    TenantImportAnswer make(Found found) {
      return new TenantImportAnswer(found.get(tenant), found.get(logKey), found.get(position), found.get(time),
          found.get(file), found.get(number), found.get(last), found.get(versions), found.get(versionsThere),
          found.get(policies), found.get(policiesThere), found.get(notCarried), found.get(history),
          found.get(err));
    }
  };

  private TenantMoveCodecs() {}
}
