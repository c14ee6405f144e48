package io.spike.raft.peer;

import io.spike.identity.Identity;
import io.spike.identity.PeerVerifier;
import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.identity.Tls;
import io.spike.raft.history.LocalHistory;
import io.spike.raft.model.RaftSettings;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallExecutorSupplier;
import org.jspecify.annotations.Nullable;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptors;
import org.apache.ratis.thirdparty.io.grpc.ServerServiceDefinition;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslProvider;

/**
 * Sets up mutual TLS with SVIDs for all traffic on the Raft port, and our own services next to Ratis'. Stateless.
 *
 * <p>By default, Ratis would use OpenSSL for servers and check host names. JSSE with extended managers does neither,
 * and consults the managers at every full handshake, which makes rotation work.
 */
public final class Transport {

  private static final String ADDRESS_BOOK_KEY = "spike.addresses";
  private static final String HISTORY_KEY = "spike.history";

  private Transport() {}

  static GrpcTlsConfig tls(SvidSource identity, Predicate<SpiffeId> isPeer) {
    return GrpcTlsConfig.newBuilder().setKeyManager(Tls.keyManager(identity))
        .setTrustManager(Tls.trustManager(identity, isPeer)).setMutualTls(true).setSslProvider(SslProvider.JDK)
        .setProtocols("TLSv1.3").build();
  }

  /** The TLS context for our own connections to peers. */
  public static SslContext clientSslContext(SvidSource identity, Predicate<SpiffeId> isPeer) {
    SslContext context = GrpcUtil.buildSslContextForClient(tls(identity, isPeer));
    limitSessions(context, identity.current());
    return context;
  }

  /**
   * The Ratis parameters that are not plain settings.
   *
   * @param startedAlone whether this node started alone and no node has joined it
   * @param term this node's current Raft term
   * @param stalled whether Ratis requests must be refused because the disk hangs
   */
  public static Parameters parameters(RaftSettings settings, PeerName self, SvidSource identity,
      Predicate<SpiffeId> isPeer, AddressBook addresses, BooleanSupplier startedAlone, LocalHistory history,
      LongSupplier term, BooleanSupplier stalled,
      List<ServerServiceDefinition> services) {
    GrpcTlsConfig tls = tls(identity, isPeer);
    SslContext server = GrpcUtil.buildSslContextForServer(tls);
    limitSessions(server, identity.current());
    identity.onChange(new SessionLimit(server));
    Parameters parameters = new Parameters();
    parameters.put(ADDRESS_BOOK_KEY, addresses, AddressBook.class);
    parameters.put(HISTORY_KEY, history, LocalHistory.class);
    GrpcConfigKeys.TLS.setConf(parameters, tls);
    long maxAgeNanos = settings.connectionMaxAge().toNanos();
    GrpcConfigKeys.Server.setServicesCustomizer(parameters, (builder, _) -> {
      services.forEach(service -> builder.addService(
          ServerInterceptors.intercept(service, Grpc.requireTarget(settings.groupId(), settings.self()))));
      InboundConnections connections = new InboundConnections(server);
      // The last interceptor runs first.
      return builder.callExecutor(new StreamOnEventLoop()).intercept(new HistoryGuard(history, term))
          .intercept(new StallGuard(stalled))
          .intercept(new AddresseeGuard(self, startedAlone))
          .intercept(new PeerGuard(new PeerVerifier(identity), isPeer, connections))
          .protocolNegotiator(connections)
          .maxConnectionAge(maxAgeNanos, TimeUnit.NANOSECONDS)
          .maxConnectionAgeGrace(maxAgeNanos / 2, TimeUnit.NANOSECONDS).permitKeepAliveTime(5, TimeUnit.SECONDS)
          .permitKeepAliveWithoutCalls(true);
    });
    return parameters;
  }

  /** The address book passed to {@link #parameters}; empty for parameters created elsewhere. */
  public static Optional<AddressBook> addresses(Parameters parameters) {
    return Optional.ofNullable(parameters.get(ADDRESS_BOOK_KEY, AddressBook.class));
  }

  /** The history passed to {@link #parameters}, which must have created these. */
  public static LocalHistory history(Parameters parameters) {
    return parameters.getNonNull(HISTORY_KEY, LocalHistory.class);
  }

  /** Resumed sessions skip certificate verification, so they must not outlive the certificate by much. */
  private static void limitSessions(SslContext context, Identity identity) {
    Duration remainingValidity = Duration.between(Instant.now(), identity.chain().getFirst().getNotAfter().toInstant());
    // 0 would mean no limit.
    context.sessionContext().setSessionTimeout((int) Math.clamp(remainingValidity.toSeconds() / 4, 1, 3600));
  }

  /** Ratis' own calls and the snapshot service block, so they stay on gRPC's thread pool. */
  private static final class StreamOnEventLoop implements ServerCallExecutorSupplier {
    @Override
    public <Q, A> @Nullable Executor getExecutor(ServerCall<Q, A> call, Metadata headers) {
      return call.getMethodDescriptor().getFullMethodName().equals(Grpc.STREAM_METHOD.getFullMethodName())
          ? Runnable::run
          : null;
    }
  }

  private record SessionLimit(SslContext context) implements Consumer<Identity> {
    @Override
    public void accept(Identity identity) {
      limitSessions(context, identity);
    }
  }
}
