package io.spike.nexus.auth;

import io.spike.identity.PeerRefusedException;
import io.spike.identity.SpiffeId;
import io.spike.nexus.http.HttpRequest;
import io.spike.nexus.http.StreamingBody;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A request that has only credentials. */
record TestRequest(String method, Map<String, String> headers,
    @Nullable SpiffeId certificate) implements HttpRequest {
  @Override
  public Optional<String> header(String name) {
    return Optional.ofNullable(headers.get(name));
  }

  @Override
  public SpiffeId peer() throws PeerRefusedException {
    return Optional.ofNullable(certificate).orElseThrow(() -> new PeerRefusedException("no certificate"));
  }

  @Override
  public String path() {
    return "/";
  }

  @Override
  public Optional<String> query(String name) {
    return Optional.empty();
  }

  @Override
  public byte[] body() {
    throw new UnsupportedOperationException();
  }

  @Override
  public StreamingBody bodyStream() {
    throw new UnsupportedOperationException();
  }

  @Override
  public boolean expectsContinue() {
    return false;
  }

  @Override
  public String address() {
    return "";
  }
}
