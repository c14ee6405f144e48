package io.spike.nexus.incident;

import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.Issuer;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.inspect.access.SubjectLookup;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.issuer.Issuers;
import java.util.List;
import java.util.stream.Stream;

/** Blocks and unblocks logins, and keeps their incidents in step. Thread-safe. */
public record LoginBlocks(Issuers issuers, IssuerHistory history, SubjectLookup subjects, Incidents incidents) {

  /** The block succeeds even if its incident cannot be stored. */
  public Result<BlockLoginResponse> block(Call call, BlockLoginRequest request) throws Exception {
    IssuerScopedName login = loginOf(request);
    if (subjects.resolveLogin(call, login).hasLogin(call.principal().login())) {
      throw Failure.badRequest("you cannot block your own login; have another administrator do that, or end your"
          + " sessions with 'spike auth revoke-tokens'");
    }
    Result<BlockLoginResponse> blocked = issuers.setBlocked(call, request, true);
    // A block that changes nothing writes no entry.
    BlockIncident incident = BlockIncident.open(call, "login", login.toString(),
        () -> incidents.openForBlock(call, login, request.incident(), !call.audit().isRecordedByEntry()));
    return blocked.map(response -> with(response, incident.id(), incident.warnings()));
  }

  public Result<BlockLoginResponse> unblock(Call call, BlockLoginRequest request) throws Exception {
    Result<BlockLoginResponse> unblocked = issuers.setBlocked(call, request, false);
    // The secret IDs of an AppRole login stay revoked.
    boolean isPerson = history.current(request.tenant(), request.issuer()).filter(Issuer::isAppRole).isEmpty();
    List<String> warnings = BlockIncident.warningsAfterUnblock("login", loginOf(request).toString(),
        isPerson ? incidents.incidentsAbout(call, loginOf(request)) : List.of());
    return unblocked.map(response -> with(response, "", warnings));
  }

  private static IssuerScopedName loginOf(BlockLoginRequest request) {
    return new IssuerScopedName(request.tenant(), request.issuer(), request.subject());
  }

  private static BlockLoginResponse with(BlockLoginResponse response, String incident, List<String> warnings) {
    return new BlockLoginResponse(response.blockedSubjects(),
        Stream.concat(response.warnings().stream(), warnings.stream()).toList(), incident, null);
  }
}
