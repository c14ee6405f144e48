package io.spike.raft.peer;

import io.spike.identity.SpiffeId;
import io.spike.identity.SvidSource;
import io.spike.raft.history.History;
import io.spike.raft.model.Member;
import io.spike.raft.model.RaftSettings;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.thirdparty.io.netty.handler.ssl.SslContext;
import org.jspecify.annotations.Nullable;

/**
 * Broadcasts requests to all peers from a node that has not started Raft yet, such as one that asks to join or to be
 * replaced. One thread at a time.
 */
public final class PeerBroadcast implements AutoCloseable {

  /** A peer's response. If it was not granted, {@code content} is empty and {@code refusal} holds the message. */
  public record Response(String peer, boolean granted, byte[] content, String refusal) {}

  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  private final List<Member> members;
  private final ScheduledThreadPoolExecutor timer;
  private final List<PeerClient> clients = new ArrayList<>();
  private final Function<String, PeerChannel> channelFactory;

  /**
   * Connects on first use; skips this node among {@code members}.
   *
   * @param history that of this node's data, which only peers of the same history may replace; null if it has no data
   */
  public PeerBroadcast(RaftSettings settings, List<Member> members, SvidSource identity, Predicate<SpiffeId> isPeer,
      @Nullable History history) {
    this.members = List.copyOf(members);
    timer = new ScheduledThreadPoolExecutor(1,
        Thread.ofPlatform().daemon().name("raft-recovery-" + settings.self()).factory());
    SslContext tls = Transport.clientSslContext(identity, isPeer);
    channelFactory = name -> members.stream().filter(member -> member.id().equals(name)).findFirst()
        .map(member -> new PeerChannel(member.raftAddress(), tls, Grpc.addressedTo(settings.groupId(), member.id()),
            () -> history))
        .orElseThrow();
    for (Member member : members) {
      if (!member.id().equals(settings.self())) {
        clients.add(new PeerClient(member.id(), channelFactory.apply(member.id()), settings.connectionMaxAge(), timer));
      }
    }
  }

  public List<String> peerNames() {
    return clients.stream().map(PeerClient::peer).toList();
  }

  /** Whether anything accepts connections at this peer's address. */
  public boolean isListening(String peer) {
    Member member = members.stream().filter(one -> one.id().equals(peer)).findFirst().orElseThrow();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(member.host(), member.port()), (int) PROBE_TIMEOUT.toMillis());
      return true;
    } catch (IOException _) {
      return false;
    }
  }

  /** Opens a separate channel for bulk data. */
  public PeerChannel connect(String peer) {
    return channelFactory.apply(peer);
  }

  /** Sends the request to every peer; blocks for a few seconds at most. */
  public List<Response> request(PeerRpc.Kind kind, byte[] content) {
    return clients.stream().map(client -> send(client, kind, content)).toList().stream().map(CompletableFuture::join)
        .toList();
  }

  /** Sends the request to the named peer only. */
  public Response request(String peer, PeerRpc.Kind kind, byte[] content) {
    return send(clients.stream().filter(client -> client.peer().equals(peer)).findFirst().orElseThrow(), kind, content)
        .join();
  }

  private static CompletableFuture<Response> send(PeerClient client, PeerRpc.Kind kind, byte[] content) {
    return client.send(kind, content, TIMEOUT).handle((response, error) -> error == null
        ? new Response(client.peer(), true, response, "")
        : new Response(client.peer(), false, new byte[0], message(error)));
  }

  private static String message(Throwable error) {
    Throwable cause = error instanceof CompletionException && error.getCause() != null ? error.getCause() : error;
    return String.valueOf(cause.getMessage());
  }

  @Override
  public void close() {
    clients.forEach(PeerClient::close);
    timer.shutdownNow();
  }
}
