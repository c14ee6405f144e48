package io.spike.nexus.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.spike.api.ErrorCode;
import io.spike.api.Reason;
import io.spike.api.wire.BadMessageException;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.Roles;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.Operation;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Failure;
import io.spike.store.crypto.SealedException;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.eclipse.jetty.io.Content;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order of the pipeline's steps and its mapping of failures, without a server. */
class RequestPipelineTest {

  private static final String SUPERUSER = "spiffe://spike.ist/spike/pilot/role/superuser";

  private static final Route.Handler<String> NEVER = (_, _) -> {
    throw new AssertionError("the handler must not run");
  };

  private final List<String> steps = new ArrayList<>();
  private Optional<Failure> diskFull = Optional.empty();
  private Optional<Failure> notReady = Optional.empty();
  private boolean full;
  private final Instant deadline = Instant.now().plusSeconds(5);
  /** The deadline of the latest access record. */
  private Instant recordDeadline = Instant.MIN;
  private final Map<String, String> headers = new HashMap<>();

  /** A request that records which of its methods the pipeline calls. */
  private final class RecordingRequest implements HttpRequest {
    private final byte[] body;
    private final String peer;
    private @Nullable StreamingBody arriving;

    RecordingRequest(String body, String peer) {
      this.body = body.getBytes(StandardCharsets.US_ASCII);
      this.peer = peer;
    }

    @Override
    public String method() {
      return "POST";
    }

    @Override
    public String path() {
      return "/x";
    }

    @Override
    public Optional<String> query(String name) {
      return Optional.empty();
    }

    @Override
    public byte[] body() throws IOException {
      steps.add("body");
      if (body.length == 0) {
        throw new UnreadBodyException("the client went away", new IOException("reset"),
            Content.Source.from(ByteBuffer.allocate(0)));
      }
      return body;
    }

    @Override
    public StreamingBody bodyStream() {
      if (arriving == null) {
        steps.add("stream");
        arriving = new StreamingBody(Content.Source.from(ByteBuffer.wrap(body)), body.length,
            Instant.now().plusSeconds(5));
      }
      return arriving;
    }

    @Override
    public boolean expectsContinue() {
      return headers.containsKey("Expect");
    }

    @Override
    public SpiffeId peer() throws PeerRefusedException {
      steps.add("peer");
      if (peer.isEmpty()) {
        throw new PeerRefusedException("expired");
      }
      return SpiffeId.parse(peer);
    }

    @Override
    public String address() {
      return "127.0.0.1";
    }

    @Override
    public Optional<String> header(String name) {
      return Optional.ofNullable(headers.get(name));
    }
  }

  /** Renders a failure as its error code only. */
  private static final Api API = new Api() {
    @Override
    public boolean handlesPath(String path) {
      return true;
    }

    @Override
    public RouteMatch<?> find(HttpRequest request, Optional<Failure> notReady) {
      throw new AssertionError("the pipeline looks for no route");
    }

    @Override
    public HttpResponse renderFailure(Failure failure) {
      return new HttpResponse(failure.code().status(), "application/json",
          ("{\"err\":\"" + failure.code().wire() + "\"}").getBytes(StandardCharsets.US_ASCII), null);
    }

    @Override
    public String auditTarget(HttpRequest request) {
      return request.path();
    }

    @Override
    public void addHeaders(HttpResponse response, ResponseContext origin, BiConsumer<String, String> add) {
      throw new AssertionError("the pipeline sends nothing");
    }
  };

  private Route<String> route(Route.Handler<String> handler) {
    return route(Operation.SECRET_PUT, handler);
  }

  private Route<String> route(Operation operation, Route.Handler<String> handler) {
    return new Route<>(operation, Route.bodyReader(body -> {
      steps.add("parse");
      String text = new String(body, StandardCharsets.US_ASCII);
      if (text.equals("bad")) {
        throw new BadMessageException("not JSON");
      }
      return text;
    }), text -> text, (call, text) -> {
      steps.add("handle");
      return handler.handle(call, text);
    }).validatedBy(text -> {
      steps.add("validate");
      return text.equals("invalid") ? "path is invalid" : null;
    });
  }

  private void recordDenial() throws Failure {
    if (full) {
      throw Failure.notReady(Reason.OVERLOADED, "no room");
    }
    steps.add("record");
  }

  private void keep(AccessEvent recorded) throws Failure {
    if (full) {
      throw Failure.notReady(Reason.OVERLOADED, "no room");
    }
    recordDeadline = recorded.deadline();
    Access access = recorded.permissions().access();
    steps.add("keep " + access.resource() + " of " + access.operation().auditName() + ": " + recorded.errorCode());
  }

  private HttpResponse run(String body, String peer, Route.Handler<String> handler) {
    return run(body, peer, route(handler));
  }

  private HttpResponse run(String body, String peer, Route<?> route) {
    HttpRequest in = new RecordingRequest(body, peer);
    Authorizer authorizer = new Authorizer(Roles.from(Map.of()), (_, _, _) -> Optional.empty(), _ -> Optional.empty());
    Pipeline pipeline = new Pipeline(Authenticator.CERTIFICATES, authorizer,
        new Audit((_, _, _) -> recordDenial(), events -> keep(events.getFirst())),
        () -> LogState.EMPTY,
        _ -> steps.add("confirm"), () -> notReady, () -> diskFull);
    RequestId id = RequestId.of(Optional.empty());
    return pipeline.run(API, new RouteMatch<>(route), in, id, deadline, new RequestContext(id, Instant.now()));
  }

  private static String body(HttpResponse response) {
    return new String(response.body(), StandardCharsets.US_ASCII);
  }

  @Test
  void diskReserveRefusesWithoutAuditRecord() {
    diskFull = Optional.of(Failure.notReady(Reason.DISK_FULL, "full"));
    Route.Handler<String> handler = (_, _) -> {
      throw new AssertionError("the handler ran");
    };
    assertThat(run("a", "spiffe://spike.ist/outsider", handler).status()).isEqualTo(503);
    assertThat(steps).doesNotContain("record", "confirm");
  }

  @Test
  void notFoundOnNewlySealedNodeBecomes503() {
    Route.Handler<String> wiped = (_, _) -> {
      notReady = Optional.of(Failure.notReady(Reason.SEALED, "sealed"));
      throw Failure.of(ErrorCode.API_NOT_FOUND, "there is no such secret");
    };
    HttpResponse response = run("ok", SUPERUSER, wiped);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.reason()).isEqualTo(Reason.SEALED);
    notReady = Optional.empty();
    assertThat(run("ok", SUPERUSER, (_, _) -> {
      throw Failure.of(ErrorCode.API_NOT_FOUND, "there is no such secret");
    }).status()).isEqualTo(404);
  }

  @Test
  void requestIsParsedAuthenticatedValidatedHandledThenAudited() {
    HttpResponse response = run("ok", SUPERUSER,
        (_, _) -> new HttpResponse(200, "text/plain", new byte[]{'1'}, new LogPosition(1, 2)));
    assertThat(response.status()).isEqualTo(200);
    assertThat(steps).containsExactly("body", "parse", "peer", "validate", "handle", "keep ok of secret put: ");
  }

  @Test
  void malformedBodyFailsBeforeAuthentication() {
    assertThat(run("bad", "", NEVER).status()).isEqualTo(400);
    assertThat(steps).containsExactly("body", "parse");
  }

  @Test
  void denialIsRecordedBeforeFieldValidation() {
    HttpResponse response = run("invalid", "spiffe://spike.ist/nobody", NEVER);
    assertThat(response.status()).isEqualTo(401);
    assertThat(body(response)).isEqualTo("{\"err\":\"access_unauthorized\"}");
    assertThat(steps).containsExactly("body", "parse", "peer", "confirm", "record");
  }

  @Test
  void routeThatAuthorizesBeforeParsingDoesNotParseDeniedBody() {
    Route<String> authorizeFirst = route(NEVER).authorizedBeforeBodyOn("spike/system/cipher/exec");
    assertThat(run("bad", "spiffe://spike.ist/nobody", authorizeFirst).status()).isEqualTo(401);
    assertThat(steps).containsExactly("peer", "confirm", "stream", "record");
    steps.clear();
    assertThat(run("bad", SUPERUSER, authorizeFirst).status()).isEqualTo(400);
    assertThat(steps).containsExactly("peer", "body", "parse");
  }

  @Test
  void streamedBodyIsReadOnlyAfterAuthorization() {
    Route<StreamingBody> streamed = Route.streamed(Operation.CIPHER_ENCRYPT, "spike/system/cipher/exec", (_, in) -> {
      steps.add("handle " + (char) in.read());
      return new HttpResponse(200, "text/plain", new byte[]{'1'}, new LogPosition(1, 2));
    }).validatedBy(body -> body.length() > 5 ? "too long" : null);
    assertThat(run("large", "spiffe://spike.ist/nobody", streamed).status()).isEqualTo(401);
    assertThat(steps).containsExactly("peer", "confirm", "stream", "record");
    steps.clear();
    assertThat(run("large", SUPERUSER, streamed).status()).isEqualTo(200);
    assertThat(steps).containsExactly("peer", "stream", "peer", "handle l",
        "keep spike/system/cipher/exec of cipher encrypt: ");
    assertThat(recordDeadline).as("the upload may have taken minutes").isAfter(deadline);
    steps.clear();
    headers.put("Expect", "100-continue");
    assertThat(run("large", "spiffe://spike.ist/nobody", streamed).status()).isEqualTo(401);
    assertThat(steps).as("a client that awaits 100 Continue is denied without it").containsExactly("peer", "confirm",
        "record");
    steps.clear();
    assertThat(run("larger", SUPERUSER, streamed).message()).isEqualTo("too long");
    assertThat(steps).containsExactly("peer", "stream", "peer",
        "keep spike/system/cipher/exec of cipher encrypt: api_bad_request");
  }

  @Test
  void responseIsWithheldIfAuditRecordCannotBeWritten() {
    Route<String> kept = route(Operation.CIPHER_DECRYPT, (_, text) -> {
      if (text.equals("wrong")) {
        throw Failure.of(ErrorCode.API_NOT_FOUND, "there is none");
      }
      return new HttpResponse(200, "text/plain", new byte[]{'1'}, new LogPosition(1, 2));
    });
    assertThat(run("ok", SUPERUSER, kept).status()).isEqualTo(200);
    assertThat(steps).endsWith("handle", "keep ok of cipher decrypt: ");
    assertThat(recordDeadline).as("the record has the request's deadline").isEqualTo(deadline);
    assertThat(run("wrong", SUPERUSER, kept).status()).isEqualTo(404);
    assertThat(steps).endsWith("handle", "keep wrong of cipher decrypt: api_not_found");
    steps.clear();
    assertThat(run("ok", "spiffe://spike.ist/nobody", kept).status()).isEqualTo(401);
    assertThat(steps).as("a denial has a record of its own").endsWith("confirm", "record");
    full = true;
    HttpResponse refused = run("ok", SUPERUSER, kept);
    assertThat(refused.status()).isEqualTo(503);
    assertThat(refused.message()).isEqualTo("no room");
    assertThat(body(refused)).doesNotContain("1");
  }

  @Test
  void denialThatCannotBeRecordedReturns503() {
    full = true;
    HttpResponse response = run("ok", "spiffe://spike.ist/nobody", NEVER);
    assertThat(response.status()).isEqualTo(503);
    assertThat(response.message()).isEqualTo("no room");
    assertThat(steps).containsExactly("body", "parse", "peer", "confirm");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void rejectedLoginReturns401WithOrWithoutRecord(boolean isRecorded) {
    RejectedCredentialException rejection = new RejectedCredentialException(Credential.ANONYMOUS, "issuer", "reason",
        Failure.of(ErrorCode.ACCESS_UNAUTHORIZED, "login rejected"));
    HttpResponse response = run("ok", "", new Route<String>(Operation.LOGIN, (_, _) -> {
      throw isRecorded ? rejection : rejection.unrecorded();
    }, text -> text, NEVER));
    assertThat(response.status()).isEqualTo(401);
    assertThat(response.message()).isEqualTo("login rejected");
    assertThat(steps.contains("record")).isEqualTo(isRecorded);
  }

  @Test
  void unauthenticatedPeerGets401WithoutAuditRecord() {
    assertThat(run("ok", "", NEVER).status()).isEqualTo(401);
    assertThat(steps).containsExactly("body", "parse", "peer");
  }

  @Test
  void invalidFieldFailsBeforeHandler() {
    HttpResponse response = run("invalid", SUPERUSER, NEVER);
    assertThat(response.status()).isEqualTo(400);
    assertThat(response.message()).isEqualTo("path is invalid");
    assertThat(steps).containsExactly("body", "parse", "peer", "validate",
        "keep invalid of secret put: api_bad_request");
  }

  @Test
  void sealedNodeReturns503AndUnexpectedExceptionReturns500WithoutDetails() {
    HttpResponse sealed = run("ok", SUPERUSER, (_, _) -> {
      throw new SealedException("wiped meanwhile");
    });
    assertThat(sealed.status()).isEqualTo(503);
    assertThat(body(sealed)).isEqualTo("{\"err\":\"state_not_ready\"}");

    HttpResponse broken = run("ok", SUPERUSER, (_, _) -> {
      throw new IllegalStateException("a secret");
    });
    assertThat(broken.status()).isEqualTo(500);
    assertThat(body(broken)).isEqualTo("{\"err\":\"api_internal_error\"}");
    assertThat(broken.message()).isNull();
  }

  @Test
  void jvmErrorInHandlerReturns500AndIsAudited() {
    HttpResponse response = run("ok", SUPERUSER, (_, _) -> {
      throw new StackOverflowError();
    });
    assertThat(response.status()).isEqualTo(500);
    assertThat(body(response)).isEqualTo("{\"err\":\"api_internal_error\"}");
    assertThat(steps).endsWith("handle", "keep ok of secret put: api_internal_error");
  }

  @Test
  void localIoFailureIsRetryable503() {
    List<Exception> failures = List.of(new IOException("/data is full"),
        new UncheckedIOException(new IOException("/data is gone")));
    for (Exception failure : failures) {
      HttpResponse response = run("ok", SUPERUSER, (_, _) -> {
        throw failure;
      });
      assertThat(response.status()).isEqualTo(503);
      assertThat(response.reason()).as("it may have taken effect").isEqualTo(Reason.TIMEOUT);
      assertThat(response.message()).doesNotContain("/data");
    }
  }

  @Test
  void pointInTimeHeaderOnWriteAndMalformedReadHeadersAreRejected() {
    headers.put("X-Spike-As-Of", "1.4");
    HttpResponse write = run("ok", SUPERUSER, NEVER);
    assertThat(write.status()).isEqualTo(400);
    assertThat(write.message()).isEqualTo("X-Spike-As-Of is not supported for secret put");

    headers.put("X-Spike-As-Of", "yesterday");
    assertThat(run("ok", SUPERUSER, NEVER).message())
        .isEqualTo("X-Spike-As-Of: position 'yesterday' is not of the form <epoch>.<sequence>");
    headers.clear();
    headers.put("X-Spike-Consistency", "at-least=4");
    assertThat(run("ok", SUPERUSER, NEVER).message())
        .isEqualTo("X-Spike-Consistency: position '4' is not of the form <epoch>.<sequence>");
  }

  @Test
  void unreadableBodyReturns400() {
    HttpResponse response = run("", SUPERUSER, NEVER);
    assertThat(response.status()).isEqualTo(400);
    assertThat(steps).containsExactly("body");
  }
}
