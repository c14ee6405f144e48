package io.spike.cli.tenancy;

import java.math.BigInteger;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** The IP addresses of tenants' pods, to tell whether a NetworkPolicy's {@code ipBlock} reaches another tenant. */
final class PodAddresses {

  /** Inclusive. A leading one bit keeps IPv4 and IPv6 addresses apart. */
  private record Range(BigInteger first, BigInteger last) {

    /** @param cidr a block or a single address, which the API server has validated */
    static Range of(String cidr) {
      String[] parts = cidr.split("/", -1);
      byte[] address = InetAddress.ofLiteral(parts[0]).getAddress();
      int bits = address.length * Byte.SIZE;
      // An IPv4-mapped address has four bytes, but an IPv6 prefix length.
      int hostBits = parts.length == 1
          ? 0
          : Math.min(bits, (cidr.contains(":") ? 128 : 32) - Integer.parseInt(parts[1]));
      BigInteger hostMask = BigInteger.ONE.shiftLeft(hostBits).subtract(BigInteger.ONE);
      BigInteger number = new BigInteger(1, address).setBit(bits);
      return new Range(number.andNot(hostMask), number.or(hostMask));
    }

    boolean contains(BigInteger address) {
      return first.compareTo(address) <= 0 && address.compareTo(last) <= 0;
    }
  }

  private final NavigableMap<BigInteger, String> tenantByAddress = new TreeMap<>();

  void add(String address, String tenant) {
    tenantByAddress.put(Range.of(address).first, tenant);
  }

  /** Whether the block, less its exceptions, includes a pod of any tenant but {@code tenant}. */
  boolean includesAnotherTenant(String cidr, List<String> except, String tenant) {
    Range block = Range.of(cidr);
    List<Range> exceptions = except.stream().map(Range::of).toList();
    Map.Entry<BigInteger, String> pod = tenantByAddress.ceilingEntry(block.first);
    while (pod != null && block.contains(pod.getKey())) {
      BigInteger address = pod.getKey();
      Range exception = exceptions.stream().filter(range -> range.contains(address)).findFirst().orElse(null);
      if (exception == null && !pod.getValue().equals(tenant))
        return true;
      pod = tenantByAddress.higherEntry(exception == null ? address : exception.last);
    }
    return false;
  }
}
