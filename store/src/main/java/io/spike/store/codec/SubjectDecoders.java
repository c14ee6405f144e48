package io.spike.store.codec;

import io.spike.store.audit.AuditEvent;
import io.spike.store.checkpoint.LogCommand;
import io.spike.store.checkpoint.LogEvent;
import io.spike.store.cluster.ClusterEvent;
import io.spike.store.entry.EntryKind;
import io.spike.store.entry.Event;
import io.spike.store.entry.Subject;
import io.spike.store.issuer.IssuerCommand;
import io.spike.store.issuer.IssuerEvent;
import io.spike.store.metadata.MetadataCommand;
import io.spike.store.metadata.MetadataEvent;
import io.spike.store.node.NodeEvent;
import io.spike.store.policy.PolicyCommand;
import io.spike.store.policy.PolicyEvent;
import io.spike.store.proposal.Command;
import io.spike.store.scope.ScopeEvent;
import io.spike.store.secret.SecretCommand;
import io.spike.store.secret.SecretEvent;
import io.spike.store.segment.SegmentEvent;
import io.spike.store.tenant.TenantCommand;
import io.spike.store.tenant.TenantEvent;
import java.nio.ByteBuffer;

/**
 * Selects the decoder for an event or command by its subject, the type of object that it is about (secret, policy,
 * tenant and so on). This is the only list of subjects; everything else is delegated to the event or command.
 */
final class SubjectDecoders {

  private SubjectDecoders() {}

  static Event decodeEvent(EntryKind kind, ByteBuffer eventData) {
    return switch (kind.subject()) {
      case CLUSTER -> ClusterEvent.read(kind, eventData);
      case TENANT -> TenantEvent.read(kind, eventData);
      case SECRET -> SecretEvent.read(kind, eventData);
      case POLICY -> PolicyEvent.read(kind, eventData);
      case AUDIT -> SegmentEvent.read(kind, eventData).orElseGet(() -> AuditEvent.read(kind, eventData));
      case LOG -> SegmentEvent.read(kind, eventData).orElseGet(() -> LogEvent.read(kind, eventData));
      case NODE -> NodeEvent.read(kind, eventData);
      case NOTE -> MetadataEvent.read(kind);
      case SCOPE -> ScopeEvent.read(kind, eventData);
      case ISSUER -> IssuerEvent.read(kind);
      case USE -> throw unsupportedSubject(kind.subject());
    };
  }

  static Command decodeCommand(Subject subject, io.spike.store.proto.Command in) {
    return switch (subject) {
      case CLUSTER -> ClusterEvent.read(in);
      case TENANT -> TenantCommand.read(in);
      case SECRET -> SecretCommand.read(in);
      case POLICY -> PolicyCommand.read(in);
      case AUDIT -> SegmentEvent.readCommand(in).orElseGet(() -> AuditEvent.read(in));
      case LOG -> SegmentEvent.readCommand(in).orElseGet(() -> LogCommand.read(in));
      case NODE -> NodeEvent.read(in);
      case NOTE -> MetadataCommand.read(in);
      case SCOPE -> ScopeEvent.read(in);
      case ISSUER -> IssuerCommand.read(in);
      case USE -> throw unsupportedSubject(subject);
    };
  }

  private static IllegalArgumentException unsupportedSubject(Subject subject) {
    return new IllegalArgumentException("subject " + subject + " has no events or commands");
  }
}
