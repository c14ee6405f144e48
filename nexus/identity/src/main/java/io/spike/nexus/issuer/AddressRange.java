package io.spike.nexus.issuer;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An IPv4 or IPv6 range in CIDR notation. Parsing never looks up a name. */
record AddressRange(int addressBits, BigInteger address, int prefixLength) {

  /** Excludes the short and octal forms of IPv4 addresses, which programs read differently. */
  private static final Pattern CIDR = Pattern.compile(
      "((?:(?:0|[1-9][0-9]{0,2})\\.){3}(?:0|[1-9][0-9]{0,2})|[0-9a-fA-F:]{0,39}:[0-9a-fA-F]{0,4})(?:/([0-9]{1,3}))?");

  /** Parses a range, or a single address; empty if it is malformed. */
  static Optional<AddressRange> parse(String text) {
    Matcher cidr = CIDR.matcher(text);
    if (!cidr.matches()) {
      return Optional.empty();
    }
    try {
      byte[] address = InetAddress.ofLiteral(cidr.group(1)).getAddress();
      int bits = address.length * Byte.SIZE;
      int prefixLength = cidr.group(2) == null ? bits : Integer.parseInt(cidr.group(2));
      return prefixLength > bits
          ? Optional.empty()
          : Optional.of(new AddressRange(bits, new BigInteger(1, address), prefixLength));
    } catch (IllegalArgumentException _) {
      return Optional.empty();
    }
  }

  /**
   * Whether there are no ranges, or one of them contains {@code inner}.
   *
   * @param inner a range, or a peer's address, which may have brackets and a zone
   */
  static boolean isAllowed(List<String> ranges, String inner) {
    return ranges.isEmpty() || parse(inner.replaceAll("^\\[|%.*|]$", ""))
        .filter(found -> ranges.stream().flatMap(range -> parse(range).stream()).anyMatch(found::isWithin)).isPresent();
  }

  private boolean isWithin(AddressRange outer) {
    int hostBits = addressBits - outer.prefixLength;
    return addressBits == outer.addressBits && prefixLength >= outer.prefixLength
        && address.shiftRight(hostBits).equals(outer.address.shiftRight(hostBits));
  }
}
