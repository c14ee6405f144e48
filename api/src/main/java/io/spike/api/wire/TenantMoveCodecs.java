package io.spike.api.wire;

import io.spike.api.TenantExportAnswer;
import io.spike.api.TenantExportRequest;
import io.spike.api.TenantImportAnswer;
import io.spike.api.TenantImportRequest;

/** The codecs of tenant export and import; see {@code openapi.yaml}. */
public final class TenantMoveCodecs {

  public static final Codec<TenantExportRequest> EXPORT_REQUEST = Codecs.of(TenantExportRequest.class);
  public static final Codec<TenantExportAnswer> EXPORT_ANSWER = Codecs.of(TenantExportAnswer.class);
  public static final Codec<TenantImportRequest> IMPORT_REQUEST = Codecs.of(TenantImportRequest.class);
  public static final Codec<TenantImportAnswer> IMPORT_ANSWER = Codecs.of(TenantImportAnswer.class);

  private TenantMoveCodecs() {}
}
