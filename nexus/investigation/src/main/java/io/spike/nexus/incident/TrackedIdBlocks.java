package io.spike.nexus.incident;

import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.block.IdBlocks;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.SubjectLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Blocks and unblocks SPIFFE IDs, and keeps their incidents in step. Thread-safe. */
public record TrackedIdBlocks(IdBlocks blocks, SubjectLookup subjects, Incidents incidents) {
  public Result<BlockIdResponse> block(Call call, BlockIdRequest request) throws Exception {
    SubjectLookup.Found found = resolve(call, request);
    List<SpiffeId> all = found.subject().ids();
    // A person's certificate for the root key must not keep the others from being blocked.
    List<SpiffeId> ids = all.stream().filter(id -> all.size() == 1 || blocks.canBlock(id)).toList();
    Result<Boolean> changed = blocks.block(call, found.name(), ids);
    BlockIncident incident = BlockIncident.open(call, "ID", request.id(),
        () -> incidents.openForBlock(call, all, request.incident(), !changed.value()));
    return changed.map(_ -> respond(found, ids, Stream
        .concat(all.stream().flatMap(id -> blocks.limitsOfBlock(id).stream()).distinct(), incident.warnings().stream())
        .toList(), incident.id()));
  }

  public Result<BlockIdResponse> unblock(Call call, BlockIdRequest request) throws Exception {
    SubjectLookup.Found found = resolve(call, request);
    Result<List<SpiffeId>> unblocked = blocks.unblock(call, found.name(), found.subject().ids());
    List<String> warnings = new ArrayList<>();
    for (SpiffeId id : unblocked.value()) {
      warnings.addAll(BlockIncident.warningsAfterUnblock("ID", id.toString(), incidents.incidentsAbout(call, id)));
    }
    return unblocked.map(ids -> respond(found, ids, warnings, ""));
  }

  private SubjectLookup.Found resolve(Call call, BlockIdRequest request) throws Exception {
    SubjectLookup.Found found = subjects.find(call, request.id());
    if (found.subject().ids().isEmpty()) {
      throw Failure.badRequest("name one exact SPIFFE ID, or a certificate's owner as person:NAME or workload:NAME");
    }
    return found;
  }

  private BlockIdResponse respond(SubjectLookup.Found found, List<SpiffeId> ids, List<String> warnings,
      String incident) {
    return new BlockIdResponse(ids.getFirst().toString(), warnings, incident, null,
        ids.stream().skip(1).map(SpiffeId::toString).toList(), blocks.personKey(found.name()).isPresent());
  }
}
