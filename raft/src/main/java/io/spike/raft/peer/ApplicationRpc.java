package io.spike.raft.peer;

import io.spike.raft.model.UnavailableException;
import io.spike.raft.model.UnavailableException.Reason;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries the application layer's requests and tasks between nodes; their content is opaque here. Thread-safe. */
public final class ApplicationRpc {

  private static final Logger LOG = LoggerFactory.getLogger(ApplicationRpc.class);

  private final String self;
  private final Map<String, PeerClient> clients;
  private final Executor executor;
  private volatile @Nullable UnaryOperator<byte[]> broadcastHandler;
  private volatile @Nullable UnaryOperator<byte[]> taskHandler;

  /**
   * @param self this node's name
   * @param clients clients of the other members, by name
   * @param executor runs the tasks and completes the futures
   */
  public ApplicationRpc(String self, Map<String, PeerClient> clients, Executor executor) {
    this.self = self;
    this.clients = clients;
    this.executor = executor;
  }

  public void setBroadcastHandler(UnaryOperator<byte[]> handler) {
    broadcastHandler = handler;
  }

  public void setTaskHandler(UnaryOperator<byte[]> handler) {
    taskHandler = handler;
  }

  public CompletableFuture<List<byte[]>> broadcast(byte[] request, Duration timeout) {
    List<CompletableFuture<Optional<byte[]>>> responses = clients.values().stream()
        .map(client -> client.send(PeerRpc.Kind.APPLICATION, request, timeout).handle((response, error) -> {
          if (error != null) {
            LOG.debug("RPC to node {} failed: {}", client.peer(), error.getMessage());
          }
          return Optional.ofNullable(response);
        })).toList();
    return CompletableFuture.allOf(responses.toArray(CompletableFuture[]::new))
        .thenApplyAsync(_ -> responses.stream().map(CompletableFuture::join).flatMap(Optional::stream).toList(),
            executor);
  }

  public CompletableFuture<byte[]> runTask(String peer, byte[] task, Duration timeout) {
    PeerClient client = clients.get(peer);
    if (client == null) {
      throw new IllegalArgumentException("node '" + peer + "' is not one of the other members");
    }
    return client.send(PeerRpc.Kind.TASK, task, timeout).thenApplyAsync(result -> result, executor);
  }

  /** Handles {@link PeerRpc.Kind#APPLICATION}. */
  public CompletableFuture<byte[]> handleBroadcast(byte[] request) {
    UnaryOperator<byte[]> handler = broadcastHandler;
    if (handler == null) {
      return failedAsStarting();
    }
    try {
      return CompletableFuture.completedFuture(handler.apply(request));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Handles {@link PeerRpc.Kind#TASK}. */
  public CompletableFuture<byte[]> handleTask(byte[] task) {
    UnaryOperator<byte[]> handler = taskHandler;
    return handler == null ? failedAsStarting() : CompletableFuture.supplyAsync(() -> handler.apply(task), executor);
  }

  private CompletableFuture<byte[]> failedAsStarting() {
    return CompletableFuture
        .failedFuture(new UnavailableException(Reason.LAGGING, "node " + self + " is still starting"));
  }
}
