package io.spike.store.incident;

import io.spike.store.incident.IncidentChange.Closing;
import io.spike.store.incident.IncidentChange.Decision;
import io.spike.store.incident.IncidentChange.Evidence;
import io.spike.store.incident.IncidentChange.Findings;
import io.spike.store.incident.IncidentChange.Opening;
import io.spike.store.incident.IncidentChange.SubjectType;
import io.spike.store.proto.IncidentEntry;
import java.io.IOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Converts an {@link IncidentChange} to and from the content of its entry. */
public final class IncidentCodec {

  /** The format has no field for the kind of evidence: these texts encode it, and so must never change. */
  private static final Map<Evidence.Kind, String> KIND_TEXTS = Map.of(
      Evidence.Kind.TOKENS_EXPIRED, "the tokens have expired",
      Evidence.Kind.MARKED_NOT_SECRET, "marked as not secret");

  private IncidentCodec() {}

  public static byte[] encode(IncidentChange change) {
    IncidentEntry.Builder out = IncidentEntry.newBuilder();
    switch (change) {
      case Opening opening -> out.getOpeningBuilder()
          .setType(IncidentEntry.Opening.SubjectType.valueOf(opening.type().name())).setName(opening.name())
          .setEntry(opening.entry()).setPathLength(opening.pathLength()).setSince(opening.since())
          .setUntil(opening.until())
          .addAllFindings(opening.findings().stream().map(each -> encode(each).build()).toList());
      case Findings findings -> {
        IncidentEntry.Findings.Builder found = out.getFindingsBuilder().addAllReopened(findings.reopened());
        findings.added().forEach(each -> found.addAdded(encode(each)));
        findings.evidence().forEach((item, each) -> found.addEvidenceBuilder().setItem(item)
            .setText(KIND_TEXTS.getOrDefault(each.kind(), each.text()))
            .setTime(each.time()).setEnded(each.endedAt()).setEntry(each.entry()));
      }
      case Decision decision ->
        out.getDecisionBuilder().addAllConfirmed(decision.confirmed()).addAllAccepted(decision.accepted())
            .addAllMarked(decision.marked());
      case Closing closing -> out.setClosing(IncidentEntry.Closing.newBuilder().setDiscarded(closing.isDiscarded()));
    }
    return out.build().toByteArray();
  }

  private static IncidentEntry.Finding.Builder encode(Finding finding) {
    IncidentEntry.Finding.Builder out = IncidentEntry.Finding.newBuilder().setId(finding.id())
        .setKind(IncidentEntry.Finding.Kind.valueOf(finding.kind().name())).setTenant(finding.tenant())
        .setName(finding.name()).setRole(finding.role()).addAllEntries(finding.entries())
        .addAllAccessors(finding.accessors()).addAllOrigins(finding.origins()).addAllOperations(finding.operations())
        .setFirst(finding.first()).setLast(finding.last()).setCount(finding.count()).setActor(finding.actor());
    finding.copies().forEach(copy -> out.addCopiesBuilder().setSource(copy.source()).setHolder(copy.holder())
        .setRestricted(copy.isRestricted()));
    finding.references()
        .forEach(each -> out.addReferencesBuilder().setEntry(each.entry()).addAllPosition(each.position()));
    return out.setAbsentAt(finding.absentAt());
  }

  public static IncidentChange decode(byte[] content) throws IOException {
    IncidentEntry in = IncidentEntry.parseFrom(content);
    return switch (in.getChangeCase()) {
      case OPENING -> {
        IncidentEntry.Opening opening = in.getOpening();
        yield new Opening(SubjectType.valueOf(opening.getType().name()), opening.getName(), opening.getEntry(),
            opening.getPathLength(), opening.getSince(), opening.getUntil(),
            opening.getFindingsList().stream().map(IncidentCodec::decode).toList());
      }
      case FINDINGS -> {
        Map<Long, Evidence> evidence = new LinkedHashMap<>();
        in.getFindings().getEvidenceList().forEach(each -> evidence.put(each.getItem(),
            new Evidence(kindOf(each.getText()), each.getText(), each.getTime(), each.getEnded(), each.getEntry())));
        yield new Findings(in.getFindings().getAddedList().stream().map(IncidentCodec::decode).toList(),
            List.copyOf(in.getFindings().getReopenedList()), evidence);
      }
      case DECISION -> new Decision(List.copyOf(in.getDecision().getConfirmedList()),
          List.copyOf(in.getDecision().getAcceptedList()), List.copyOf(in.getDecision().getMarkedList()));
      case CLOSING -> new Closing(in.getClosing().getDiscarded());
      case CHANGE_NOT_SET -> throw new IOException("the entry has no change");
    };
  }

  private static Evidence.Kind kindOf(String text) {
    return KIND_TEXTS.keySet().stream().filter(kind -> text.equals(KIND_TEXTS.get(kind))).findFirst()
        .orElse(Evidence.Kind.OTHER);
  }

  private static Finding decode(IncidentEntry.Finding in) {
    Finding finding = new Finding(in.getId(), Finding.Kind.valueOf(in.getKind().name()), in.getTenant(), in.getName(),
        in.getRole()).addUses(in.getFirst(), in.getLast(), in.getCount(), in.getActor());
    in.getEntriesList().forEach(finding::addEntry);
    in.getAccessorsList().forEach(finding::addAccessor);
    in.getOriginsList().forEach(finding::addOrigin);
    in.getOperationsList().forEach(finding::addOperation);
    in.getCopiesList()
        .forEach(copy -> finding.addCopy(new Finding.Copy(copy.getSource(), copy.getHolder(), copy.getRestricted())));
    in.getReferencesList().forEach(
        each -> finding.addReference(new Finding.Reference(each.getEntry(), List.copyOf(each.getPositionList()))));
    return finding.addAbsence(in.getAbsentAt());
  }
}
