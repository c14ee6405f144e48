package io.spike.bench;

import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Generates the kinds of files that make secrets large. They differ widely in the time that a search takes. */
record SecretFiles(String type, int bytes) {

  static final List<String> TYPES = List.of("mixed", "pem", "keystore", "properties");
  private static final List<String> MIX = List.of("pem", "pem", "keystore", "properties");
  private static final List<String> SERVICES = List.of("orders", "billing", "search", "mail", "reports", "payments",
      "inventory", "shipping", "accounts", "sessions", "metrics", "images", "reviews", "prices", "offers", "invoices");

  /** A key and about {@link #bytes} bytes, which are the same for the same number. */
  Map.Entry<String, String> generate(int number) {
    SplittableRandom random = new SplittableRandom(number);
    return switch (type.equals("mixed") ? MIX.get(number % MIX.size()) : type) {
      case "pem" -> Map.entry("tls.pem", pem("CERTIFICATE", random, bytes / 2) + pem("PRIVATE KEY", random, bytes / 2));
      case "keystore" ->
        Map.entry("keystore.p12", Base64.getEncoder().encodeToString(randomBytes(random, bytes * 3 / 4)));
      default -> Map.entry("application.properties", properties(random, bytes));
    };
  }

  private static String pem(String label, SplittableRandom random, int bytes) {
    return "-----BEGIN " + label + "-----\n"
        + Base64.getMimeEncoder(64, new byte[]{'\n'}).encodeToString(randomBytes(random, bytes * 18 / 25))
        + "\n-----END " + label + "-----\n";
  }

  private static String properties(SplittableRandom random, int bytes) {
    StringBuilder text = new StringBuilder();
    for (int i = 0; text.length() < bytes; i++) {
      text.append("""
          # Connection to the NAME service
          NAME.datasource.url=jdbc:postgresql://NAME.db.example.org:5432/NAME?sslmode=require
          NAME.datasource.username=NAME_app
          NAME.datasource.pool.timeout=30s
          NAME.datasource.password=""".replace("NAME", SERVICES.get(i % SERVICES.size())))
          .append(HexFormat.of().formatHex(randomBytes(random, 16))).append('\n');
    }
    return text.toString();
  }

  private static byte[] randomBytes(SplittableRandom random, int length) {
    byte[] bytes = new byte[length];
    random.nextBytes(bytes);
    return bytes;
  }
}
