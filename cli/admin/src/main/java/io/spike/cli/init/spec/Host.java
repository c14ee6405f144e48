package io.spike.cli.init.spec;

import io.spike.api.wire.RawJson;
import io.spike.cli.context.JsonFiles;
import io.spike.cli.output.Fields;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A machine with one Nexus node and one Keeper.
 *
 * @param number its position, from 1, which selects its Keeper's shard
 * @param name a DNS name or an IPv4 address
 * @param zone empty for none
 */
public record Host(int number, String name, String zone, int portOffset) {

  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9][0-9]|[1-9]?[0-9])";
  private static final Pattern DNS_NAME = Pattern.compile("(?=.{1,253}$)(" + LABEL + "\\.)*(?=[a-z])" + LABEL);
  private static final Pattern ADDRESS = Pattern.compile("(?!0)(" + OCTET + "\\.){3}" + OCTET);
  private static final int MAX_PORT_OFFSET = 65_535 - Port.RAFT.number;

  public Host {
    if (!DNS_NAME.matcher(name).matches() && !ADDRESS.matcher(name).matches())
      throw new IllegalArgumentException("'" + name + "' is not a host name or IPv4 address; omit any scheme and port");
    if (!zone.matches("[A-Za-z0-9._-]{0,63}"))
      throw new IllegalArgumentException(
          "the zone '" + zone + "' must have up to 63 letters, digits, '.', '-' and '_'");
    if (portOffset < 0 || portOffset > MAX_PORT_OFFSET)
      throw new IllegalArgumentException("the port offset must be from 0 to " + MAX_PORT_OFFSET);
  }

  public String node() {
    return "nexus-" + number;
  }

  public int port(Port port) {
    return port.number + portOffset;
  }

  public String url(Port port) {
    return "https://" + name + ":" + port(port);
  }

  public boolean isAddress() {
    return ADDRESS.matcher(name).matches();
  }

  public boolean isLoopback() {
    return name.equals("localhost") || (isAddress() && name.startsWith("127."));
  }

  /** The health ports have no authentication, so they stay on loopback. */
  public String listenAddress(Port port) {
    if (isLoopback())
      return name;
    return port == Port.KEEPER_HEALTH || port == Port.NEXUS_HEALTH ? "127.0.0.1" : "0.0.0.0";
  }

  Fields toFields() {
    return new Fields().add("number", number).add("name", name).add("zone", zone).add("portOffset", portOffset);
  }

  static Host fromJson(RawJson json) {
    Map<String, RawJson> fields = JsonFiles.members(json, "a host");
    return new Host(JsonFiles.number(fields.get("number"), "number"), JsonFiles.string(fields.get("name"), "name"),
        JsonFiles.string(fields.get("zone"), "zone"), JsonFiles.number(fields.get("portOffset"), "portOffset"));
  }
}
