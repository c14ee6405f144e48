package io.spike.nexus.http;

import io.spike.api.ErrorCode;
import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Access;
import io.spike.nexus.access.Authorizer;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.access.Permissions;
import io.spike.nexus.access.TenantClosedException;
import io.spike.nexus.audit.Answer;
import io.spike.nexus.audit.Audit;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.store.log.LogState;
import io.spike.store.proposal.Caller;
import io.spike.store.tenant.Tenant;
import java.io.IOException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one way through a route, whichever face it is of: read the request, ask who calls, authorize, validate, do it. A few routes
 * authorize once before as well. Every failure on the way becomes a {@link Failure} through {@link Failures}, every denial a record
 * through {@link Audit}, and every answer too where its operation or its service says so.
 *
 * <p>So bad JSON is 400 even from a caller without rights, and a caller without rights gets 401 for a bad path, as in SPIKE.
 * Stateless but for its parts; thread-safe.
 */
final class Pipeline {

  private static final Logger LOG = LoggerFactory.getLogger(Pipeline.class);

  /** What is read of a body that is refused, so that the client gets to read the refusal. */
  private static final int MAX_DISCARDED = 6 << 20;

  private final TenantRates rates = new TenantRates();
  private final FairQueue turns = new FairQueue(Admission.MAX_REQUESTS, System::nanoTime);
  private final Authorizer authorizer;
  private final Audit audit;
  private final Supplier<LogState> view;
  private final Router.Confirmation confirmation;
  private final Supplier<Optional<Failure>> notReady;

  /** @param notReady why the node cannot serve data now */
  Pipeline(Authorizer authorizer, Audit audit, Supplier<LogState> view, Router.Confirmation confirmation,
      Supplier<Optional<Failure>> notReady) {
    this.authorizer = authorizer;
    this.audit = audit;
    this.view = view;
    this.confirmation = confirmation;
    this.notReady = notReady;
  }

  /** Throws nothing, unless an {@link Error} keeps it from making any answer. */
  <Q> HttpResponse run(Api api, Match<Q> match, HttpRequest in, RequestId id, Instant deadline, RequestContext notes) {
    HttpResponse answer = answer(api, match, in, id, deadline, notes);
    return notes.areForTheLog() ? recorded(api, match.route(), notes, answer, deadline) : answer;
  }

  /** What cannot be recorded is not given. */
  private HttpResponse recorded(Api api, Route<?> route, RequestContext notes, HttpResponse answer, Instant deadline) {
    // Who sent or asked for much knows that it takes its time.
    Optional<Answer> record = notes.answer(answer, route.streamed() ? Call.deadlineFromNow() : deadline);
    if (record.isEmpty()) {
      return answer;
    }
    try {
      audit.answered(record.get());
      return answer;
    } catch (Throwable e) {
      answer.abandon();
      return failed(api, route, e);
    }
  }

  private <Q> HttpResponse answer(Api api, Match<Q> match, HttpRequest in, RequestId id, Instant deadline,
      RequestContext notes) {
    Route<Q> route = match.route();
    notes.asks(route.operation());
    try {
      authorizeBeforeBody(api, route, in, deadline, notes);
      Q request = route.source().of(in, match.variables());
      try {
        return authorized(api, route, request, in, id, deadline, notes);
      } finally {
        if (route.streamed()) {
          discardBody(in);
        } else if (request instanceof AutoCloseable holdsSecrets) {
          holdsSecrets.close();
        }
      }
    } catch (DeniedException e) {
      notes.deniedBecause(String.valueOf(e.getMessage()));
      return denied(api, route, e, id, deadline);
    } catch (Throwable e) {
      // An Error, such as a stack that is too deep, ends this request alone.
      return failed(api, route, e);
    }
  }

  private void authorizeBeforeBody(Api api, Route<?> route, HttpRequest in, Instant deadline, RequestContext notes)
      throws Exception {
    String resource = route.authorizedFirst();
    if (resource == null) {
      return;
    }
    notes.about(resource);
    try {
      authorize(rights(api, route, resource, in, notes), deadline);
    } catch (Exception e) {
      discardBody(in);
      throw e;
    }
  }

  private Permissions rights(Api api, Route<?> route, String resource, HttpRequest in, RequestContext notes)
      throws Exception {
    try {
      return rights(api.caller(in), api, route, resource, in, notes);
    } catch (RejectedCredentialException e) {
      Permissions rights = rights(e.identity(), api, route, resource, in, notes);
      throw e.isInvalid() ? rights.invalidToken(e.reason()) : rights.denial(e.reason());
    }
  }

  private Permissions rights(SpiffeId caller, Api api, Route<?> route, String resource, HttpRequest in,
      RequestContext notes) {
    Access access = new Access(authorizer.principal(caller), route.operation(), resource);
    String presenter = api.certificate(in).filter(peer -> !peer.equals(caller)).map(SpiffeId::toString).orElse("");
    notes.judges(access, presenter);
    Permissions rights = new Permissions(authorizer, access, in.address());
    return presenter.isEmpty() ? rights : rights.presentedBy(presenter);
  }

  /**
   * Reads what a client still sends, for a while: answered before its body has arrived, a request would cost the client its
   * connection. Holds none of it, however many are refused at a time.
   */
  static void discardBody(HttpRequest in) {
    if (in.awaitsLeave()) {
      return;
    }
    in.arriving().until(Call.deadlineFromNow());
    try {
      in.arriving().discard(MAX_DISCARDED);
    } catch (IOException | RuntimeException e) {
      LOG.debug("the rest of the body of a request was not read", e);
    }
  }

  private <Q> HttpResponse authorized(Api api, Route<Q> route, Q request, HttpRequest in, RequestId id,
      Instant deadline, RequestContext notes) throws Exception {
    notes.about(route.subject().apply(request));
    Permissions rights = rights(api, route, route.resource().apply(request), in, notes);
    try {
      notes.allowed(rights, authorize(rights, deadline));
    } catch (TenantClosedException e) {
      // Auditors must see who tried while it was suspended or sealed. An erased tenant's paths must not return to the log.
      if (e.state() != Tenant.State.ERASED) {
        notes.allowed(rights, rights.ignoringTenantState());
      }
      throw e;
    }
    Optional<Tenant> tenant = authorizer.tenant(rights.access(), view.get());
    if (tenant.isPresent()) {
      rates.take(tenant.get(), System.nanoTime());
    }
    audit.allowed(rights.access(), id.value());
    @Nullable
    String fault = id.fault() != null ? id.fault() : route.validator().apply(request);
    if (fault != null) {
      throw Failure.badRequest(fault);
    }
    Call call = new Call(rights, id.value(), api.mode(route.operation(), in), deadline,
        of -> rates.take(of, System.nanoTime()),
        denial -> audit.denied(denial, id.value(), Call.deadlineFromNow()));
    notes.goesOnAs(call);
    return route.operation().takesTurns() ? inTurn(route, call, request) : route.handler().handle(call, request);
  }

  private <Q> HttpResponse inTurn(Route<Q> route, Call call, Q request) throws Exception {
    try (FairQueue.RunCondition turn = turns.ask(call.rights().access().tenant())) {
      turn.await(call.deadline());
      return route.handler().handle(call, request);
    }
  }

  /** Nobody is denied for what this node has not yet heard of: a right may have been granted through another one. */
  private Caller authorize(Permissions rights, Instant deadline) throws Exception {
    try {
      return rights.on(view.get());
    } catch (DeniedException e) {
      if (e.always()) {
        throw e;
      }
      confirmation.await(deadline);
      return rights.on(view.get());
    }
  }

  private HttpResponse denied(Api api, Route<?> route, DeniedException denial, RequestId id, Instant deadline) {
    try {
      // Denied on a second look, when its body had arrived, it was long under way.
      audit.denied(denial, id.value(), route.streamed() ? Call.deadlineFromNow() : deadline);
      return failed(api, route, denial);
    } catch (Exception unrecorded) {
      return failed(api, route, unrecorded);
    }
  }

  /** What went wrong on a node that was sealed under the request says nothing about data: a name not found, a wiped key. */
  private HttpResponse failed(Api api, Route<?> route, Throwable thrown) {
    Failure failure = Failures.of(thrown);
    if (failure.code() != ErrorCode.STATE_NOT_READY && !route.always()) {
      failure = notReady.get().orElse(failure);
    }
    Function<Failure, HttpResponse> form = route.failed();
    return (form == null ? api.failed(failure) : form.apply(failure)).because(failure);
  }
}
