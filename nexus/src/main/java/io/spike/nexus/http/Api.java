package io.spike.nexus.http;

import io.spike.identity.SpiffeId;
import io.spike.nexus.access.Operation;
import io.spike.nexus.call.Failure;
import io.spike.nexus.call.ReadMode;
import java.util.Optional;
import java.util.function.BiConsumer;

/**
 * One form in which the services are offered over HTTP: which requests are its own, what they ask for, and how answers and
 * failures look. It reads and renders. Who may do what, what is recorded and what a failure means happens once for all faces, in
 * the {@link Pipeline}. Thread-safe; nothing blocks but {@link #caller} and what a {@link Route} does.
 */
public interface Api {

  /** Whether requests for this path, as sent, are its own. Faces are asked in turn; the last must say yes to all. */
  boolean takes(String path);

  /**
   * What a request asks for. What comes first in this face's order is its own matter, but a route that needs a ready node is not
   * run on another one, whatever this says.
   *
   * @param notReady why this node cannot serve data now, for faces that say so before they look for a route
   * @throws Failure where nothing is there; rendered by {@link #failed}
   */
  Match<?> find(HttpRequest request, Optional<Failure> notReady) throws Failure;

  /**
   * Who calls: the verified peer of the connection, unless this face has another way to find out, such as a token. Any exception
   * ends the request; a {@link RejectedCredentialException} is recorded as a denial.
   */
  default SpiffeId caller(HttpRequest request) throws Exception {
    return request.peer();
  }

  /** The identity of the client certificate, if {@link #caller} can be another one; otherwise empty. */
  default Optional<SpiffeId> certificate(HttpRequest request) {
    return Optional.empty();
  }

  /** An ID for a request that came without one, in the form that this API's clients print, so that an audit query finds it. */
  default String newRequestId() {
    return RequestId.random();
  }

  /** How a read wants to be answered, by our own headers unless this face has others. Asked once the caller is known to have the right. */
  default ReadMode mode(Operation operation, HttpRequest request) throws Failure {
    return ReadHeaders.mode(operation, request);
  }

  /**
   * Status, type and body of a failure where no route has a say; the rest is filled in. What {@link #find} or {@link #caller} threw
   * comes back as it is, so that a face may keep a failure of its own for a status that none of our codes has.
   */
  HttpResponse failed(Failure failure);

  /** What the audit stream names as asked for: not longer than needed to recognize it, whatever was sent. */
  String target(HttpRequest request);

  /**
   * Adds headers; those that keep an answer out of caches are there.
   *
   * @param add a name, and a value of which anything but printable ASCII becomes a question mark
   */
  void headers(HttpResponse response, Origin origin, BiConsumer<String, String> add);
}
