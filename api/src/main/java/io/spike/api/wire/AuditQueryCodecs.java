package io.spike.api.wire;

import io.spike.api.AuditPage;
import io.spike.api.AuditQuery;
import io.spike.api.AuditRecord;

/** JSON codecs for {@code /v1/audit/query}, which searches audit records. */
public final class AuditQueryCodecs {

  public static final Codec<AuditQuery> QUERY = Codecs.of(AuditQuery.class);
  public static final Codec<AuditPage> PAGE = Codecs.of(AuditPage.class);

  private AuditQueryCodecs() {}

  /** One record as a JSON object without line breaks. */
  public static byte[] line(AuditRecord record) {
    return AuditRecordCodec.INSTANCE.encode(record);
  }
}
