package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.Credential;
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
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs a route of any API: parse the request, authenticate, authorize, validate, execute. A few routes also authorize
 * before parsing. {@link Failures} maps every error to a {@link Failure}. {@link Audit} records every denial, and every
 * response whose operation or service requires it.
 *
 * <p>As in SPIKE, malformed JSON is therefore 400 even for an unauthorized caller, and an unauthorized caller gets 401
 * for an invalid path. Thread-safe.
 */
final class Pipeline {

  private final Throttle throttle = new Throttle();
  private final Authenticator authenticator;
  private final Authorizer authorizer;
  private final Audit audit;
  private final Supplier<LogState> view;
  private final Router.Confirmation confirmation;
  private final Supplier<Optional<Failure>> notReady;

  /** @param notReady why the node cannot serve data now */
  Pipeline(Authenticator authenticator, Authorizer authorizer, Audit audit, Supplier<LogState> view,
      Router.Confirmation confirmation, Supplier<Optional<Failure>> notReady) {
    this.authenticator = authenticator;
    this.authorizer = authorizer;
    this.audit = audit;
    this.view = view;
    this.confirmation = confirmation;
    this.notReady = notReady;
  }

  /** Never throws, unless an {@link Error} prevents any response. */
  <Q> HttpResponse run(Api api, Match<Q> match, HttpRequest in, RequestId id, Instant deadline,
      RequestContext context) {
    return RequestScope.run(() -> dispatch(api, match, in, id, deadline, context));
  }

  private <Q> HttpResponse dispatch(Api api, Match<Q> match, HttpRequest in, RequestId id, Instant deadline,
      RequestContext context) {
    Match.Resolver resolver = match.resolver();
    if (resolver != null) {
      return resolved(api, match.route(), resolver, in, id, deadline, context);
    }
    HttpResponse response = execute(api, match, in, id, deadline, context);
    return context.needsAccessRecord() ? recorded(api, match.route(), context, response, deadline) : response;
  }

  /** Authenticates first, so that the response tells an unauthenticated caller nothing about the state that selects the route. */
  private HttpResponse resolved(Api api, Route<?> provisional, Match.Resolver resolver, HttpRequest in, RequestId id,
      Instant deadline, RequestContext context) {
    context.setOperation(provisional.operation());
    Match<?> match;
    try {
      Credential caller = authenticate(api, provisional, provisional.operation().word(), in);
      match = authenticatedAs(caller, resolver.resolve(authorizer.principal(caller), deadline));
    } catch (Throwable e) {
      RequestBodies.discard(in);
      return rejected(api, provisional, e, in, id, deadline, context);
    }
    return dispatch(api, match, in, id, deadline, context);
  }

  private static <Q> Match<Q> authenticatedAs(Credential caller, Match<Q> match) {
    return new Match<>(match.route().authenticatedBy(_ -> Optional.of(caller)), match.variables());
  }

  /** A response that cannot be audited is not sent. */
  private HttpResponse recorded(Api api, Route<?> route, RequestContext context, HttpResponse response,
      Instant deadline) {
    // A streamed request may have run long, so it gets a new deadline.
    Optional<AccessEvent> record = context.accessEvent(response, route.streamed() ? Call.deadlineFromNow() : deadline);
    if (record.isEmpty()) {
      return response;
    }
    try {
      audit.recordAccess(record.get());
      return response;
    } catch (Throwable e) {
      response.abandon();
      return failed(api, route, e);
    }
  }

  private <Q> HttpResponse execute(Api api, Match<Q> match, HttpRequest in, RequestId id, Instant deadline,
      RequestContext context) {
    Route<Q> route = match.route();
    context.setOperation(route.operation());
    try {
      authorizeBeforeBody(api, route, in, deadline, context);
      Q request = route.source().of(in, match.variables());
      try {
        return authorized(api, route, request, in, id, deadline, context);
      } finally {
        if (route.streamed()) {
          RequestBodies.discard(in);
        } else if (request instanceof AutoCloseable holdsSecrets) {
          holdsSecrets.close();
        }
      }
    } catch (Throwable e) {
      // An Error, such as a stack overflow, fails only this request.
      return rejected(api, route, e, in, id, deadline, context);
    }
  }

  private HttpResponse rejected(Api api, Route<?> route, Throwable thrown, HttpRequest in, RequestId id,
      Instant deadline, RequestContext context) {
    if (thrown instanceof DeniedException e) {
      context.setDenialReason(String.valueOf(e.getMessage()));
      return denied(api, route, e, e, id, deadline);
    }
    if (thrown instanceof RejectedCredentialException e) {
      context.setSubjectIfAbsent(e.resource());
      DeniedException denial = permissions(e.caller(), route, e.resource(), in, context)
          .denial(String.valueOf(e.getMessage()));
      context.setDenialReason(String.valueOf(denial.getMessage()));
      return e.isRecorded() ? denied(api, route, denial, e.response(), id, deadline) : failed(api, route, e.response());
    }
    return failed(api, route, thrown);
  }

  private void authorizeBeforeBody(Api api, Route<?> route, HttpRequest in, Instant deadline, RequestContext context)
      throws Exception {
    String resource = route.authorizedFirst();
    if (resource == null) {
      return;
    }
    context.setSubject(resource);
    try {
      authorize(permissions(authenticate(api, route, resource, in), route, resource, in, context), deadline);
    } catch (Exception e) {
      RequestBodies.discard(in);
      throw e;
    }
  }

  private Credential authenticate(Api api, Route<?> route, String resource, HttpRequest in) throws Exception {
    try {
      return (api.acceptsTokens() ? authenticator : Authenticator.CERTIFICATES).authenticate(in, route.operation());
    } catch (RejectedCredentialException e) {
      throw e.on(resource);
    }
  }

  private Permissions permissions(Credential caller, Route<?> route, String resource, HttpRequest in,
      RequestContext context) {
    Access access = new Access(authorizer.principal(caller), route.operation(), resource);
    String presenter = caller.method() == Credential.Method.CERTIFICATE
        ? ""
        : Authenticator.certificate(in).map(Credential::id).filter(peer -> !peer.equals(caller.id()))
            .map(SpiffeId::toString).orElse("");
    context.setAccess(access, presenter);
    Permissions permissions = new Permissions(authorizer, access, in.address());
    return presenter.isEmpty() ? permissions : permissions.presentedBy(presenter);
  }

  private <Q> HttpResponse authorized(Api api, Route<Q> route, Q request, HttpRequest in, RequestId id,
      Instant deadline, RequestContext context) throws Exception {
    context.setSubject(route.subject().apply(request));
    String resource = route.resource().apply(request);
    Function<Q, Optional<Credential>> own = route.credential();
    Credential credential = own == null
        ? authenticate(api, route, resource, in)
        : own.apply(request).or(() -> Authenticator.certificate(in)).orElse(Credential.ANONYMOUS);
    Permissions permissions = permissions(credential, route, resource, in, context);
    try {
      context.setAllowed(permissions, authorize(permissions, deadline));
    } catch (TenantClosedException e) {
      // Auditors must see who tried while it was suspended or sealed. An erased tenant's paths must not return to the log.
      if (e.state() != Tenant.State.ERASED) {
        try {
          context.setAllowed(permissions, permissions.ignoringTenantState());
        } catch (DeniedException _) {
          // The token's own tenant is sealed, and with it the policies that would allow the request.
          throw new RejectedCredentialException(credential, resource, "the token's tenant is sealed", Failures.of(e));
        }
      }
      throw e;
    }
    Optional<Tenant> tenant = authorizer.tenant(permissions.access(), view.get());
    if (tenant.isPresent()) {
      throttle.take(tenant.get());
    }
    audit.allowed(permissions.access(), id.value());
    @Nullable
    String fault = id.fault() != null ? id.fault() : route.validator().apply(request);
    if (fault != null) {
      throw Failure.badRequest(fault);
    }
    Call call = new Call(permissions, id.value(), api.mode(route.operation(), in), deadline, throttle,
        denial -> audit.denied(denial, id.value(), Call.deadlineFromNow()));
    context.setCall(call);
    return throttle.run(call, () -> route.handler().handle(call, request));
  }

  /** Catches up before denying, because the permission may have been granted through another node. */
  private Caller authorize(Permissions permissions, Instant deadline) throws Exception {
    try {
      return permissions.authorize(view.get());
    } catch (DeniedException e) {
      if (e.always()) {
        throw e;
      }
      confirmation.await(deadline);
      return permissions.authorize(view.get());
    }
  }

  private HttpResponse denied(Api api, Route<?> route, DeniedException denial, Exception response, RequestId id,
      Instant deadline) {
    try {
      // A streamed request may be denied on reauthorization, long after it began.
      audit.denied(denial, id.value(), route.streamed() ? Call.deadlineFromNow() : deadline);
      return failed(api, route, response);
    } catch (Exception unrecorded) {
      return failed(api, route, unrecorded);
    }
  }

  /**
   * If the node was sealed during the request, errors such as a missing name or a wiped key say nothing about the data.
   */
  private HttpResponse failed(Api api, Route<?> route, Throwable thrown) {
    Failure failure = Failures.of(thrown);
    if (failure.code() != ErrorCode.STATE_NOT_READY && !route.always()) {
      failure = notReady.get().orElse(failure);
    }
    Function<Failure, HttpResponse> form = route.failed();
    return (form == null ? api.failed(failure) : form.apply(failure)).because(failure);
  }
}
