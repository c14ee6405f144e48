package io.spike.nexus.api.vault;

import io.spike.api.ErrorCode;
import io.spike.api.Position;
import io.spike.nexus.access.DeniedException;
import io.spike.nexus.call.Call;
import io.spike.nexus.call.Failure;
import io.spike.nexus.cluster.NodeState;
import io.spike.nexus.http.HttpResponse;
import io.spike.nexus.http.Route;
import io.spike.nexus.token.Tokens;
import io.spike.store.crypto.Crypto;
import io.spike.store.log.LogPosition;
import java.util.Optional;

/**
 * Our position, which clients get with each answer and send back to see at least that. Reads are current anyway, so what lies beyond
 * was answered by another cluster, or by this one before it lost something: 412, which clients try again, and never 404, for which some
 * delete what they have.
 */
record Index(NodeState node, Tokens tokens) {

  static final String HEADER = "X-Vault-Index";

  /** Reads something and renders it. */
  @FunctionalInterface
  interface Read {
    HttpResponse of(Call call, VaultRequest asked) throws Exception;
  }

  /** The same for those alone who have seen no more than this node. */
  Route.Handler<VaultRequest> reached(Read read) {
    return (call, asked) -> {
      HttpResponse answer;
      try {
        answer = read.of(call, asked);
      } catch (Failure e) {
        requireValidToken(call, asked);
        throw e.code() == ErrorCode.API_NOT_FOUND && isBeyond(asked) ? VaultFailures.NO_INDEX : e;
      }
      try {
        requireValidToken(call, asked);
        if (isBeyond(asked)) {
          throw VaultFailures.NO_INDEX;
        }
        return answer;
      } catch (DeniedException | Failure e) {
        Crypto.wipe(answer.body());
        throw e;
      }
    };
  }

  /** The read has made this node current, so it knows now of every revocation that was answered before. */
  private void requireValidToken(Call call, VaultRequest asked) throws DeniedException {
    Optional<String> token = Credentials.sent(asked.in()).filter(Tokens::isOne);
    if (token.isPresent() && tokens.findHere(token.get()).isEmpty()) {
      throw call.rights().invalidToken(tokens.whyInvalid(token.get()));
    }
  }

  private boolean isBeyond(VaultRequest asked) {
    LogPosition here = node.state().position();
    return sent(asked).filter(seen -> seen.epoch() != here.clusterEpoch() || seen.sequence() > here.sequence())
        .isPresent();
  }

  /** Whoever comes from Vault may still send its index, which says nothing here. */
  private static Optional<Position> sent(VaultRequest asked) {
    try {
      return asked.in().header(HEADER).map(Position::parse);
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }
}
