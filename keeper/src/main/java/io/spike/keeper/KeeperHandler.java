package io.spike.keeper;

import io.spike.api.ContributeRequest;
import io.spike.api.EmptyAnswer;
import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Routes;
import io.spike.api.ShardAnswer;
import io.spike.api.ShardStorage;
import io.spike.api.audit.AuditLine;
import io.spike.api.cluster.ServerReport;
import io.spike.api.secret.Validation;
import io.spike.api.wire.AuditStream;
import io.spike.api.wire.BadMessageException;
import io.spike.api.wire.Codecs;
import io.spike.api.wire.EmptyCodecs;
import io.spike.identity.CertificateExpiry;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.http.BodyTooLargeException;
import io.spike.identity.http.MtlsRequest;
import io.spike.keeper.HeldShards.Contributor;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.UUID;
import java.util.concurrent.CompletionException;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves a Keeper's routes. The two that store and return its Shamir shard of the root key match Go SPIKE in bytes,
 * statuses and order of checks: body, JSON, peer, fields. Shards are wiped from all our arrays; Jetty's and JSSE's
 * buffers keep them until reused.
 */
final class KeeperHandler extends Handler.Abstract.NonBlocking {

  private static final Logger LOG = LoggerFactory.getLogger(KeeperHandler.class);

  private final Roles roles;
  private final SvidSource identity;
  private final HeldShards shards;
  private final @Nullable EncryptedShards encrypted;
  private final AuditStream auditStream;
  private final RecentHistories histories = new RecentHistories();
  private final String instance = UUID.randomUUID().toString();

  /** @param encrypted null if shards are held only in memory */
  KeeperHandler(Roles roles, HeldShards shards, @Nullable EncryptedShards encrypted, SvidSource identity,
      AuditStream auditStream) {
    this.identity = identity;
    this.encrypted = encrypted;
    this.roles = roles;
    this.shards = shards;
    this.auditStream = auditStream;
  }

  @Override
  public boolean handle(Request request, Response response, Callback callback) {
    var startTime = Instant.now();
    var startNanos = System.nanoTime();
    var route = routeOf(request);
    MtlsRequest.body(request).whenComplete((body, failure) -> {
      Reply reply;
      try {
        reply = body == null ? unreadableBodyReply(route, failure) : dispatch(route, request, response, body);
      } catch (RuntimeException e) {
        LOG.error("request for {} failed", Request.getPathInContext(request), e);
        reply = refuse(route, ErrorCode.API_INTERNAL_ERROR, "internal error");
      } finally {
        wipe(body);
      }
      auditStream.tell(auditLine(request, route, reply, startTime, Duration.ofNanos(System.nanoTime() - startNanos)));
      send(reply, response, callback);
    });
    return true;
  }

  private static AuditLine auditLine(Request request, @Nullable Route route, Reply reply, Instant startTime,
      Duration elapsed) {
    var headerValue = request.getHeaders().get(Headers.REQUEST_ID);
    var auditRequestId = headerValue != null && Validation.requestId(headerValue) == null ? headerValue : "";
    var user = "";
    try {
      user = MtlsRequest.peer(request).toString();
    } catch (PeerRefusedException e) {
      LOG.debug("client certificate rejected: {}", e.getMessage());
    }
    return new AuditLine("keeper", auditRequestId, startTime, elapsed, user, Request.getRemoteAddr(request),
        route == null ? "fallback" : route.action, route == null ? "" : route.path, "", "", reply.status, "",
        reply.error, "");
  }

  private Reply dispatch(@Nullable Route route, Request request, Response response, byte[] body) {
    if (route == null) {
      return refuse(null, ErrorCode.API_BAD_REQUEST, "unknown route " + request.getMethod() + " "
          + request.getHttpURI().getPathQuery());
    }
    byte[] offeredShard = null;
    try {
      if (route == Route.CONTRIBUTE) {
        offeredShard = Codecs.of(ContributeRequest.class).decode(body).shard();
      } else {
        EmptyCodecs.checkRequest(body);
      }
      var peer = MtlsRequest.peer(request);
      if (roles.isNexus(peer)) {
        response.getHeaders().put(KeeperClient.CERTIFICATE_HEADER, CertificateExpiry
            .warning(identity.current(), Instant.now()).map(Headers::printable).orElse(KeeperClient.NO_WARNING));
      }
      String history = request.getHeaders().get(KeeperClient.HISTORY_HEADER);
      if (history != null && roles.isNexus(peer)) {
        response.getHeaders()
            .put(KeeperClient.SHARED_HEADER,
                Boolean.toString(histories.isSharedAfterRequest(history, System.nanoTime())))
            .put(KeeperClient.EPOCH_HEADER, Integer.toUnsignedString(shards.newestEpoch()));
      }
      return switch (route) {
        case CONTRIBUTE -> contribute(peer, offeredShard, request);
        case SHARD -> readShard(peer, parseEpochHeader(request, KeeperClient.EPOCH_HEADER));
        case REPORT -> report(peer);
      };
    } catch (BadMessageException e) {
      LOG.info("malformed request for {}: {}", route.path, e.getMessage());
      return refuse(route, ErrorCode.API_BAD_REQUEST, String.valueOf(e.getMessage()));
    } catch (PeerRefusedException e) {
      LOG.warn("rejected a request for {}: {}", route.path, e.getMessage());
      return refuse(route, ErrorCode.ACCESS_UNAUTHORIZED, "the client certificate was rejected");
    } finally {
      wipe(offeredShard);
    }
  }

  private Reply contribute(SpiffeId peer, byte @Nullable [] offeredShard, Request request) throws BadMessageException {
    if (!roles.isNexus(peer) && !roles.isBootstrap(peer)) {
      return deny(Route.CONTRIBUTE, peer);
    }
    if (offeredShard == null || HeldShards.isBlank(offeredShard)) {
      return refuse(Route.CONTRIBUTE, ErrorCode.API_BAD_REQUEST, "shard must not be missing, null or zero");
    }
    var contributor = roles.isNexus(peer) ? Contributor.NEXUS : Contributor.BOOTSTRAP;
    // Only Nexus can tell that the saved shard is not the last copy of a root key that is in use.
    if (contributor == Contributor.BOOTSTRAP && storage().state() == ShardStorage.UNREADABLE) {
      LOG.warn("refused to replace an undecryptable saved shard with one from {}", peer);
      return refuse(Route.CONTRIBUTE, ErrorCode.ENTITY_EXISTS, "this Keeper has a saved shard that it cannot decrypt");
    }
    boolean forced = "true".equals(request.getHeaders().get(KeeperClient.FORCE_HEADER));
    var outcome = shards.contribute(offeredShard, contributor, forced,
        parseEpochHeader(request, KeeperClient.EPOCH_HEADER),
        parseEpochHeader(request, KeeperClient.KEPT_EPOCH_HEADER));
    switch (outcome) {
      case STORED -> LOG.info("stored a shard from {}", peer);
      case REPLACED -> LOG.warn("replaced the shard with a different one from {}", peer);
      case UNCHANGED -> LOG.debug("received the same shard again from {}", peer);
      case REFUSED -> LOG.warn("refused to replace the shard with a different one from {}", peer);
    }
    if (outcome == HeldShards.Outcome.REFUSED) {
      return refuse(Route.CONTRIBUTE, ErrorCode.ENTITY_EXISTS, "this Keeper already holds a different shard");
    }
    if (encrypted != null) {
      encrypted.save();
    }
    return new Reply(HttpStatus.OK_200, EmptyCodecs.ANSWER.encode(EmptyAnswer.OK), "", "");
  }

  private Reply report(SpiffeId peer) {
    return roles.isNexus(peer)
        ? new Reply(HttpStatus.OK_200,
            Codecs.of(ServerReport.class).encode(ServerReports.of(identity.current(), roles, instance)), "", "")
        : deny(Route.REPORT, peer);
  }

  private Reply readShard(SpiffeId peer, int epoch) {
    if (!roles.isNexus(peer)) {
      return deny(Route.SHARD, peer);
    }
    shards.recordRequest(epoch);
    byte[] shard = shards.copy(epoch);
    if (shard == null) {
      return refuse(Route.SHARD, ErrorCode.API_BAD_REQUEST, "this Keeper does not hold the requested shard");
    }
    LOG.debug("sent the shard to {}", peer);
    try {
      return new Reply(HttpStatus.OK_200, Codecs.of(ShardAnswer.class).encode(new ShardAnswer(shard, null)), "", "");
    } finally {
      wipe(shard);
    }
  }

  /** The root epoch that a header names; 0 where there is none. */
  private static int parseEpochHeader(Request request, String header) throws BadMessageException {
    var headerValue = request.getHeaders().get(header);
    if (headerValue == null) {
      return HeldShards.NO_EPOCH;
    }
    try {
      return Integer.parseUnsignedInt(headerValue);
    } catch (NumberFormatException _) {
      throw new BadMessageException(header + " is not a valid root epoch");
    }
  }

  private static Reply unreadableBodyReply(@Nullable Route route, @Nullable Throwable failure) {
    var cause = failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    if (cause instanceof BodyTooLargeException) {
      LOG.info("rejected a request: {}", cause.getMessage());
      Reply refusal = refuse(route, ErrorCode.API_BAD_REQUEST, String.valueOf(cause.getMessage()));
      return new Reply(HttpStatus.PAYLOAD_TOO_LARGE_413, refusal.body, refusal.error, refusal.message);
    }
    return refuse(route, ErrorCode.DATA_READ_FAILURE, "the request body could not be read");
  }

  private static Reply deny(Route route, SpiffeId peer) {
    LOG.warn("{} is not authorized for {}", peer, route.path);
    return refuse(route, ErrorCode.ACCESS_UNAUTHORIZED, "permission denied");
  }

  private static Reply refuse(@Nullable Route route, ErrorCode code, String message) {
    byte[] body = route == Route.SHARD
        ? Codecs.of(ShardAnswer.class).encode(new ShardAnswer(null, code))
        : EmptyCodecs.ANSWER.encode(new EmptyAnswer(code));
    return new Reply(code.status(), body, code.wire(), message);
  }

  private StorageReport storage() {
    return encrypted == null ? StorageReport.MEMORY_ONLY : encrypted.report();
  }

  private void send(Reply reply, Response response, Callback callback) {
    response.setStatus(reply.status);
    response.getHeaders().put(HttpHeader.CONTENT_TYPE, "application/json")
        .put(HttpHeader.CACHE_CONTROL, "no-store, no-cache, must-revalidate, private")
        .put(HttpHeader.PRAGMA, "no-cache").put(HttpHeader.EXPIRES, "0")
        .put(KeeperClient.SLOTS_HEADER, Integer.toString(HeldShards.SLOTS));
    StorageReport storage = storage();
    response.getHeaders().put(KeeperClient.STORAGE_HEADER, storage.state().wire());
    if (!storage.problem().isEmpty()) {
      response.getHeaders().put(KeeperClient.STORAGE_PROBLEM_HEADER, Headers.printable(storage.problem()));
    }
    if (!reply.message.isEmpty()) {
      response.getHeaders().put(Headers.MESSAGE, Headers.printable(reply.message));
    }
    response.write(true, ByteBuffer.wrap(reply.body), Callback.from(() -> wipe(reply.body), callback));
  }

  private static @Nullable Route routeOf(Request request) {
    if (!"POST".equals(request.getMethod()) || hasAction(request)) {
      return null;
    }
    String path = request.getHttpURI().getPath();
    for (var route : Route.values()) {
      if (route.path.equals(path)) {
        return route;
      }
    }
    return null;
  }

  private static boolean hasAction(Request request) {
    var action = Request.extractQueryParameters(request).get(Routes.ACTION);
    return action != null && !action.getValues().getFirst().isEmpty();
  }

  private static void wipe(byte @Nullable [] bytes) {
    if (bytes != null) {
      Arrays.fill(bytes, (byte) 0);
    }
  }

  private enum Route {
    CONTRIBUTE(Routes.KEEPER_CONTRIBUTE, "shard contribute"), SHARD(Routes.KEEPER_SHARD,
        "shard get"), REPORT(Routes.KEEPER_REPORT, "keeper report");

    final String path;
    /** For the audit stream. */
    final String action;

    Route(String path, String action) {
      this.path = path;
      this.action = action;
    }
  }

  /** {@code error} is a stable code and {@code message} a sentence, both empty for a success. */
  private record Reply(int status, byte[] body, String error, String message) {}
}
