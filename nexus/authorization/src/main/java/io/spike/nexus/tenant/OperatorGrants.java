package io.spike.nexus.tenant;

import io.spike.nexus.access.Authorizer;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.Result;
import io.spike.nexus.log.Await;
import io.spike.nexus.log.Clocks;
import io.spike.nexus.log.LogReader;
import io.spike.nexus.log.LogWriter;
import io.spike.store.EventStore;
import io.spike.store.entry.Entry;
import io.spike.store.log.LogPosition;
import io.spike.store.log.LogState;
import io.spike.store.projection.DecryptedDescriptor;
import io.spike.store.proposal.Outcome;
import io.spike.store.proposal.Mutation;
import io.spike.store.tenant.Tenant;
import io.spike.store.tenant.TenantEvent;
import io.spike.store.tenant.TenantPath;
import io.spike.store.tenant.TenantSetting;
import io.spike.store.tenant.TenantSettings;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Break-glass periods, which give cluster operators temporary access to a tenant that has locked them out. Each has a
 * reason and an expiry, and is a log entry. Thread-safe.
 */
public final class OperatorGrants implements Authorizer.TenantLookup {

  /** The maximum duration of a grant. */
  public static final Duration MAX_DURATION = Duration.ofHours(24);

  private static final int SYSTEM = 0;
  private static final int MAX_LISTED_GRANTS = 100;

  private final EventStore store;
  private final LogReader reader;
  private final LogWriter writer;
  private final InstantSource clock;

  public OperatorGrants(EventStore store, LogReader reader, LogWriter writer, InstantSource clock) {
    this.store = store;
    this.reader = reader;
    this.writer = writer;
    this.clock = clock;
  }

  /**
   * A grant.
   *
   * @param until when it expires; not after {@code time} if it only ended the previous period
   * @param actor the requester's SPIFFE ID
   * @param reason the requester's justification
   */
  public record Grant(LogPosition position, Instant time, Instant until, String actor, String reason) {}

  @Override
  public Optional<Integer> findNumber(String name) {
    return store.tenants().number(name);
  }

  /** A grant expires by the later of the log time and this node's clock, so that neither can extend it. */
  @Override
  public boolean isClosedToOperators(String path) {
    LogState state = store.state();
    return TenantPath.find(path).filter(parsed -> !parsed.tenant().isEmpty())
        .flatMap(parsed -> store.tenants().number(parsed.tenant()))
        .map(state.tenants()::get).map(Tenant::settings)
        .filter(settings -> settings.isEnabled(TenantSetting.CLOSED_TO_OPERATOR)
            && settings.get(TenantSetting.GRANTED_UNTIL) <= Math.max(state.logTime(), Clocks.nanos(clock)))
        .isPresent();
  }

  /** Grants superusers access to a tenant's values for {@code time} from now; zero ends the current grant. */
  public Result<List<Grant>> grantAccess(Call call, String name, String reason, Duration time) throws Exception {
    reader.catchUp(call.deadline());
    int number = store.tenants().number(name).orElseThrow(Tenants::notFound);
    long until = time.isZero() ? 0 : Math.max(store.state().logTime(), Clocks.nanos(clock)) + time.toNanos();
    Mutation mutation = Mutation.withReason(reason, name,
        new TenantEvent.TenantChanged(number, TenantSettings.of(TenantSetting.GRANTED_UNTIL, until)));
    Outcome.Accepted accepted = writer.write(call, call.requestId(), List.of(mutation),
        view -> new LogWriter.Authorized(SYSTEM, call.permissions().authorize(view)));
    Await.on(store.log().await(accepted.sequence()), call.deadline());
    return new Result<>(toGrant(store.log().requireEntry(accepted.sequence())).stream().toList(),
        new LogPosition(accepted.clusterEpoch(), accepted.sequence()));
  }

  /** The most recent grants, newest first. */
  public Result<List<Grant>> list(Call call, String name) throws Exception {
    // Check a placeholder path: a scope that covers the whole tenant covers any secret in it.
    call.permissions().requireWithinScope("tenants/" + name + "/-");
    return reader.read(call, view -> {
      Tenant tenant = view.state().tenants().get(store.tenants().number(name).orElseThrow(Tenants::notFound));
      if (tenant == null) {
        throw Tenants.notFound();
      }
      List<Grant> grants = new ArrayList<>();
      for (long sequence = tenant.lastSequence(); sequence != 0 && grants.size() < MAX_LISTED_GRANTS;) {
        Entry entry = store.log().requireEntry(sequence);
        toGrant(entry).ifPresent(grants::add);
        sequence = entry.header().previousSequence();
      }
      return grants;
    });
  }

  private Optional<Grant> toGrant(Entry entry) {
    if (!(entry.event() instanceof TenantEvent.TenantChanged changed)
        || !changed.changes().values().containsKey(TenantSetting.GRANTED_UNTIL)) {
      return Optional.empty();
    }
    Optional<DecryptedDescriptor> descriptor = store.history().descriptor(entry.header().sequence());
    Instant time = Clocks.instant(entry.header().logTime());
    long until = changed.changes().get(TenantSetting.GRANTED_UNTIL);
    return Optional.of(new Grant(new LogPosition(entry.header().clusterEpoch(), entry.header().sequence()), time,
        until == 0 ? time : Clocks.instant(until), descriptor.map(DecryptedDescriptor::actor).orElse(""),
        descriptor.map(DecryptedDescriptor::reason).orElse("")));
  }

  /** Throws unless the caller is the tenant's administrator ("pilot"), who alone may open it to operators again. */
  static void requireTenantPilot(Call call) throws Exception {
    if (call.principal().scope().isEmpty()) {
      throw Failure.badRequest(
          "only the tenant's pilot can open it to operators; use 'spike tenant break-glass' for temporary access");
    }
  }
}
