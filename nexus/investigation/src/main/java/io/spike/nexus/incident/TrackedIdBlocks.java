package io.spike.nexus.incident;

import io.spike.api.BlockIdRequest;
import io.spike.api.BlockIdResponse;
import io.spike.identity.SpiffeId;
import io.spike.nexus.block.IdBlocks;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Result;
import java.util.List;
import java.util.stream.Stream;

/** Blocks and unblocks SPIFFE IDs, and keeps their incidents in step. Thread-safe. */
public record TrackedIdBlocks(IdBlocks blocks, Incidents incidents) {

  public Result<BlockIdResponse> block(Call call, BlockIdRequest request) throws Exception {
    SpiffeId id = blocks.parse(request.id());
    Result<Boolean> changed = blocks.block(call, id);
    BlockIncident incident = BlockIncident.open(call, "ID", id.toString(),
        () -> incidents.openForBlock(call, id, request.incident(), !changed.value()));
    return changed.map(_ -> new BlockIdResponse(id.toString(),
        Stream.concat(blocks.limitsOfBlock(id).stream(), incident.warnings().stream()).toList(), incident.id(), null));
  }

  public Result<BlockIdResponse> unblock(Call call, BlockIdRequest request) throws Exception {
    SpiffeId id = blocks.parse(request.id());
    Result<Boolean> changed = blocks.unblock(call, id);
    List<String> warnings = BlockIncident.warningsAfterUnblock("ID", id.toString(), incidents.incidentsAbout(call, id));
    return changed.map(_ -> new BlockIdResponse(id.toString(), warnings, "", null));
  }
}
