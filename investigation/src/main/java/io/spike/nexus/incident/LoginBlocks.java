package io.spike.nexus.incident;

import io.spike.api.BlockLoginRequest;
import io.spike.api.BlockLoginResponse;
import io.spike.api.Issuer;
import io.spike.api.ShellWord;
import io.spike.nexus.access.IssuerScopedName;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.issuer.IssuerHistory;
import io.spike.nexus.issuer.Issuers;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Blocks and unblocks logins, and keeps their incidents in step. Thread-safe. */
public record LoginBlocks(Issuers issuers, IssuerHistory history, Incidents incidents) {

  private static final Logger LOG = LoggerFactory.getLogger(LoginBlocks.class);

  /** The block succeeds even if its incident cannot be stored. */
  public Result<BlockLoginResponse> block(Call call, BlockLoginRequest request) throws Exception {
    IssuerScopedName login = loginOf(request);
    Result<BlockLoginResponse> blocked = issuers.setBlocked(call, request, true);
    try {
      // A block that changes nothing writes no entry.
      String incident = incidents.openForBlock(call, login, request.incident(), !call.audit().isRecordedByEntry());
      return new Result<>(with(blocked.value(), incident, List.of()), blocked.position());
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      LOG.warn("cannot open an incident for a block by {}: {}", call.principal(), e.toString());
      String cause = e instanceof Failure failure && failure.message() != null ? " (" + failure.message() + ")" : "";
      return blocked.map(response -> with(response, "", List.of("no incident was stored" + cause + ", so nothing tracks"
          + " what this login took; run 'spike incident open " + ShellWord.of(login.toString())
          + "' later, or with --dry-run now")));
    }
  }

  public Result<BlockLoginResponse> unblock(Call call, BlockLoginRequest request) throws Exception {
    Result<BlockLoginResponse> unblocked = issuers.setBlocked(call, request, false);
    // The secret IDs of an AppRole login stay revoked.
    boolean isPerson = history.current(request.tenant(), request.issuer()).filter(Issuer::isAppRole).isEmpty();
    List<String> warnings = (isPerson ? incidents.incidentsAbout(call, loginOf(request)) : List.<String>of()).stream()
        .map(id -> "this login is exposed again in incident " + id
            + "; if that is intended, run 'spike incident resolve "
            + id + " " + ShellWord.of(loginOf(request).toString()) + " --force --reason REASON'")
        .toList();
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
