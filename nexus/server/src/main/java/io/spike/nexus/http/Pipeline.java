package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.api.Headers;
import io.spike.api.Reason;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
import io.spike.nexus.access.DenialReason;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.audit.AccessEvent;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.log.RequestScope;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.Tenant;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a route of any API: parse the request, authenticate, authorize, validate, execute. A few routes also authorize
 * before parsing. {@link Failures} maps every error to a {@link Failure}. {@link Audit} records every denial, and every
 * response whose operation or service requires it.
 *
 * <p>As in Go SPIKE, malformed JSON is therefore 400 even for an unauthorized caller, and an unauthorized caller gets
 * 401 for an invalid path. Thread-safe.
 */
final class Pipeline {

  private final TenantThrottle throttle = new TenantThrottle();
  private final Authenticator authenticator;
  private final Authorizer authorizer;
  private final Audit audit;
  private final Supplier<LogState> logState;
  private final Router.ReadBarrier readBarrier;
  private final Supplier<Optional<Failure>> notReady;
  private final Supplier<Optional<Failure>> diskFull;

  /** @param notReady why the node cannot serve data now */
  Pipeline(Authenticator authenticator, Authorizer authorizer, Audit audit, Supplier<LogState> logState,
      Router.ReadBarrier readBarrier, Supplier<Optional<Failure>> notReady) {
    this(authenticator, authorizer, audit, logState, readBarrier, notReady, Optional::empty);
  }

  /** @param diskFull why operations that need disk space are refused now */
  Pipeline(Authenticator authenticator, Authorizer authorizer, Audit audit, Supplier<LogState> logState,
      Router.ReadBarrier readBarrier, Supplier<Optional<Failure>> notReady, Supplier<Optional<Failure>> diskFull) {
    this.diskFull = diskFull;
    this.authenticator = authenticator;
    this.authorizer = authorizer;
    this.audit = audit;
    this.logState = logState;
    this.readBarrier = readBarrier;
    this.notReady = notReady;
  }

  /** Never throws, unless an {@link Error} prevents any response. */
  <Q> HttpResponse run(Api api, RouteMatch<Q> match, HttpRequest httpRequest, RequestId id, Instant deadline,
      RequestContext context) {
    return RequestScope.run(() -> dispatch(api, match, httpRequest, id, deadline, context));
  }

  boolean hasBlockedCertificate(HttpRequest request) {
    return Authenticator.certificate(request).filter(peer -> authorizer.isBlocked(peer.id().toString())).isPresent();
  }

  private <Q> HttpResponse dispatch(Api api, RouteMatch<Q> match, HttpRequest httpRequest, RequestId id,
      Instant deadline,
      RequestContext context) {
    RouteMatch.Resolver resolver = match.resolver();
    if (resolver != null) {
      return resolveAndDispatch(api, match.route(), resolver, httpRequest, id, deadline, context);
    }
    Optional<Failure> refusal = diskFull.get();
    if (refusal.isPresent() && match.route().operation().needsDiskSpace()) {
      // Before authorization, because recording either decision would use the reserve.
      context.setOperation(match.route().operation());
      RequestBodies.discard(httpRequest);
      return renderFailure(api, match.route(), refusal.get());
    }
    HttpResponse response = execute(api, match, httpRequest, id, deadline, context);
    return context.needsAccessRecord() ? recordAccess(api, match.route(), context, response, deadline) : response;
  }

  /** Authenticates first, so that the response tells an unauthenticated caller nothing about the state that selects the route. */
  private HttpResponse resolveAndDispatch(Api api, Route<?> provisional, RouteMatch.Resolver resolver,
      HttpRequest httpRequest, RequestId id,
      Instant deadline, RequestContext context) {
    context.setOperation(provisional.operation());
    RouteMatch<?> match;
    try {
      Credential caller = authenticate(api, provisional, provisional.operation().auditName(), httpRequest);
      if (authorizer.isBlocked(caller.id().toString())) {
        readBarrier.await(deadline);
        permissions(caller, provisional, provisional.operation().auditName(), httpRequest, context).requireNotBlocked();
      }
      match = authenticatedAs(caller, resolver.resolve(authorizer.principal(caller), deadline));
    } catch (Throwable e) {
      RequestBodies.discard(httpRequest);
      return renderRejection(api, provisional, e, httpRequest, id, deadline, context);
    }
    return dispatch(api, match, httpRequest, id, deadline, context);
  }

  private static <Q> RouteMatch<Q> authenticatedAs(Credential caller, RouteMatch<Q> match) {
    return new RouteMatch<>(match.route().authenticatedBy(_ -> Optional.of(caller)), match.variables());
  }

  /** A response that cannot be audited is not sent. */
  private HttpResponse recordAccess(Api api, Route<?> route, RequestContext context, HttpResponse response,
      Instant deadline) {
    // A streamed request may have run long, so it gets a new deadline.
    List<AccessEvent> records = context.accessEvents(response, route.streamed() ? Call.deadlineFromNow() : deadline);
    if (records.isEmpty()) {
      return response;
    }
    try {
      audit.recordAccess(records);
      return response;
    } catch (Throwable e) {
      response.abandon();
      return renderFailure(api, route, e);
    }
  }

  private <Q> HttpResponse execute(Api api, RouteMatch<Q> match, HttpRequest httpRequest, RequestId id,
      Instant deadline,
      RequestContext context) {
    Route<Q> route = match.route();
    context.setOperation(route.operation());
    try {
      authorizeBeforeBody(api, route, httpRequest, deadline, context);
      Q request = route.source().read(httpRequest, match.variables());
      try {
        return authorizeAndHandle(api, route, request, httpRequest, id, deadline, context);
      } finally {
        if (route.streamed()) {
          RequestBodies.discard(httpRequest);
        } else if (request instanceof AutoCloseable holdsSecrets) {
          holdsSecrets.close();
        }
      }
    } catch (Throwable e) {
      // An Error, such as a stack overflow, fails only this request.
      return renderRejection(api, route, e, httpRequest, id, deadline, context);
    }
  }

  private HttpResponse renderRejection(Api api, Route<?> route, Throwable thrown, HttpRequest httpRequest, RequestId id,
      Instant deadline, RequestContext context) {
    if (thrown instanceof DeniedException e) {
      context.setDenialReason(String.valueOf(e.getMessage()));
      return recordDenial(api, route, e, e, id, deadline);
    }
    if (thrown instanceof RejectedCredentialException e) {
      context.setSubjectIfAbsent(e.resource());
      DeniedException denial = permissions(e.caller(), route, e.resource(), httpRequest, context)
          .denial(String.valueOf(e.getMessage()));
      context.setDenialReason(String.valueOf(denial.getMessage()));
      return e.isRecorded()
          ? recordDenial(api, route, denial, e.response(), id, deadline)
          : renderFailure(api, route, e.response());
    }
    return renderFailure(api, route, thrown);
  }

  private void authorizeBeforeBody(Api api, Route<?> route, HttpRequest httpRequest, Instant deadline,
      RequestContext context)
      throws Exception {
    String resource = route.resourceAuthorizedBeforeBody();
    if (resource == null) {
      return;
    }
    context.setSubject(resource);
    try {
      authorize(permissions(authenticate(api, route, resource, httpRequest), route, resource, httpRequest, context),
          deadline);
    } catch (Exception e) {
      RequestBodies.discard(httpRequest);
      throw e;
    }
  }

  private Credential authenticate(Api api, Route<?> route, String resource, HttpRequest httpRequest) throws Exception {
    try {
      return (api.acceptsTokens() ? authenticator : Authenticator.CERTIFICATES).authenticate(httpRequest,
          route.operation());
    } catch (RejectedCredentialException e) {
      throw e.withResource(resource);
    }
  }

  private Permissions permissions(Credential caller, Route<?> route, String resource, HttpRequest httpRequest,
      RequestContext context) {
    Access access = new Access(authorizer.principal(caller), route.operation(), resource);
    String presenter = caller.method() == Credential.Method.CERTIFICATE
        ? ""
        : Authenticator.certificate(httpRequest).map(Credential::id).filter(peer -> !peer.equals(caller.id()))
            .map(SpiffeId::toString).orElse("");
    context.setAccess(access, presenter);
    Permissions permissions = new Permissions(authorizer, access, httpRequest.address());
    return presenter.isEmpty() ? permissions : permissions.presentedBy(presenter);
  }

  private <Q> HttpResponse authorizeAndHandle(Api api, Route<Q> route, Q request, HttpRequest httpRequest, RequestId id,
      Instant deadline, RequestContext context) throws Exception {
    context.setSubject(route.subject().apply(request));
    String resource = route.resource().apply(request);
    Function<Q, Optional<Credential>> credentialFromRequest = route.credential();
    Credential credential = credentialFromRequest == null
        ? authenticate(api, route, resource, httpRequest)
        : credentialFromRequest.apply(request).or(() -> Authenticator.certificate(httpRequest))
            .orElse(Credential.ANONYMOUS);
    Permissions permissions = permissions(credential, route, resource, httpRequest, context);
    try {
      Caller caller = authorize(permissions, deadline);
      requireStillUnsealed(route);
      context.setAllowed(permissions, caller);
    } catch (TenantClosedException e) {
      // Auditors must see who tried while it was suspended or sealed. An erased tenant's paths must not return to the log.
      if (e.state() != Tenant.State.ERASED) {
        try {
          context.setAllowed(permissions, permissions.authorizeIgnoringTenantState());
        } catch (DeniedException _) {
          // The token's own tenant is sealed, and with it the policies that would allow the request.
          throw new RejectedCredentialException(credential, resource, DenialReason.TOKEN_TENANT_SEALED.code(),
              Failures.of(e));
        }
      }
      throw e;
    }
    Optional<Tenant> tenant = authorizer.tenant(permissions.access(), logState.get());
    if (tenant.isPresent()) {
      throttle.acquire(tenant.get(), permissions.access());
    }
    audit.allowed(permissions.access(), id.value());
    @Nullable
    String validationError = id.validationError() != null ? id.validationError() : route.validator().apply(request);
    if (validationError != null) {
      throw Failure.badRequest(validationError);
    }
    Call call = new Call(permissions, id.value(), api.readMode(route.operation(), httpRequest), deadline,
        counted -> throttle.acquire(counted, permissions.access()),
        denial -> audit.denied(denial, id.value(), Call.deadlineFromNow()));
    call.setUnlessManaged(httpRequest.header(Headers.UNLESS_MANAGED).equals(Optional.of("true")));
    call.setHasClientRequestId(httpRequest.header(Headers.REQUEST_ID).isPresent());
    context.setCall(call);
    RequestScope.setPermissions(permissions);
    return BlockCheckingStream.wrap(throttle.run(call, () -> route.handler().handle(call, request)), permissions);
  }

  /** The router checked this before the body arrived. A node that was sealed since has authorized without the blocks. */
  private void requireStillUnsealed(Route<?> route) throws Failure {
    Optional<Failure> failure = route.isServedIfNotReady() ? Optional.empty() : notReady.get();
    if (failure.isPresent() && failure.get().reason() == Reason.SEALED) {
      throw failure.get();
    }
  }

  /** Catches up before refusing, because another node may have granted the permission, or resumed or unsealed the tenant. */
  private Caller authorize(Permissions permissions, Instant deadline) throws Exception {
    try {
      return permissions.authorize(logState.get());
    } catch (DeniedException e) {
      if (e.isPermanent()) {
        throw e;
      }
    } catch (TenantClosedException e) {
      if (e.state() == Tenant.State.ERASED) {
        throw e;
      }
    }
    readBarrier.await(deadline);
    return permissions.authorize(logState.get());
  }

  private HttpResponse recordDenial(Api api, Route<?> route, DeniedException denial, Exception response, RequestId id,
      Instant deadline) {
    try {
      // A streamed request may be denied on reauthorization, long after it began.
      audit.denied(denial, id.value(), route.streamed() ? Call.deadlineFromNow() : deadline);
      return renderFailure(api, route, response);
    } catch (Exception unrecorded) {
      return renderFailure(api, route, unrecorded);
    }
  }

  /**
   * If the node was sealed during the request, errors such as a missing name or a wiped key say nothing about the data.
   */
  private HttpResponse renderFailure(Api api, Route<?> route, Throwable thrown) {
    Failure failure = Failures.of(thrown);
    if (failure.code() != ErrorCode.STATE_NOT_READY && !route.isServedIfNotReady()) {
      failure = notReady.get().orElse(failure);
    }
    Function<Failure, HttpResponse> renderer = route.failureRenderer();
    return (renderer == null ? api.renderFailure(failure) : renderer.apply(failure)).withError(failure);
  }
}
