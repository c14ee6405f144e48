package io.spike.api.wire;

import io.spike.api.AuditGap;

/** The field {@code gaps} that the responses to all audit questions share. */
final class AuditGapCodec {

  static final Kind<AuditGap> GAP = new Message<AuditGap>() {
    final Field<String> reason = text("reason", AuditGap::reason);
    final Field<String> tenant = text("tenant", AuditGap::tenant);
    final Field<String> message = text("message", AuditGap::message);

    @Override
    AuditGap make(Found found) {
      return new AuditGap(found.get(reason), found.get(tenant), found.get(message));
    }
  }.kind();

  private AuditGapCodec() {}
}
