package io.spike.api.cluster;

import io.spike.api.Json;
import java.util.List;

/**
 * What a node or Keeper tells a node about itself.
 *
 * @param name the server's name in the status
 * @param failure why the server did not report; empty if it did
 * @param instance a random ID of a Keeper's process, which shows whether two addresses lead to the same Keeper
 * @param svidSeconds for how long its own certificate was issued
 * @param authorities the CAs that it trusts for nodes, Keepers, superusers and the recover role, as Base64 of DER
 */
@Json
public record ServerReport(String name, String failure, String instance, long svidSeconds, List<String> authorities) {

  public static ServerReport failed(String name, String failure) {
    return new ServerReport(name, failure, "", 0, List.of());
  }

  public ServerReport withName(String other) {
    return new ServerReport(other, failure, instance, svidSeconds, authorities);
  }
}
