package io.spike.nexus.http;

import io.spike.api.BatchRequest;
import io.spike.api.Headers;
import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** One request of a batch. Whatever identifies the caller comes from the request that carries it. */
record BatchedRequest(HttpRequest carrier, BatchRequest.Item item) implements HttpRequest {

  @Override
  public String method() {
    return "POST";
  }

  @Override
  public String path() {
    return item.route().split("\\?", 2)[0];
  }

  @Override
  public Optional<String> query(String name) {
    // The routes that a batch accepts have at most one parameter.
    String prefix = path() + "?" + name + "=";
    return Optional.of(item.route()).filter(route -> route.startsWith(prefix))
        .map(route -> route.substring(prefix.length()));
  }

  @Override
  public Optional<String> header(String name) {
    return Stream.of(Headers.REQUEST_ID, Headers.AS_OF, Headers.CONSISTENCY, Headers.UNLESS_MANAGED)
        .anyMatch(name::equalsIgnoreCase)
            ? item.headers().entrySet().stream().filter(each -> each.getKey().equalsIgnoreCase(name))
                .map(Map.Entry::getValue).findFirst()
            : carrier.header(name);
  }

  @Override
  public byte[] body() {
    return item.body();
  }

  @Override
  public StreamingBody bodyStream() {
    throw new UnsupportedOperationException("a batch carries no streams");
  }

  /** A rejection has nothing to drain. */
  @Override
  public boolean expectsContinue() {
    return true;
  }

  @Override
  public SpiffeId peer() throws PeerRefusedException {
    return carrier.peer();
  }

  @Override
  public String address() {
    return carrier.address();
  }
}
