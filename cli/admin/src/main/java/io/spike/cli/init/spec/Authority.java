package io.spike.cli.init.spec;

import io.spike.api.wire.RawJson;
import io.spike.cli.context.JsonFiles;
import io.spike.cli.output.Fields;
import java.io.ByteArrayInputStream;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.Base64;
import java.util.Map;

/** The public part of a cluster's CA. Each replacement has the next number. */
public record Authority(int number, X509Certificate certificate) {

  public boolean hasIssued(X509Certificate leaf) {
    try {
      leaf.verify(certificate.getPublicKey());
      return true;
    } catch (GeneralSecurityException _) {
      return false;
    }
  }

  Fields toFields() {
    try {
      return new Fields().add("number", number).add("certificate",
          Base64.getEncoder().encodeToString(certificate.getEncoded()));
    } catch (CertificateException e) {
      throw new IllegalStateException("a parsed certificate cannot be encoded", e);
    }
  }

  static Authority fromJson(RawJson json) {
    Map<String, RawJson> fields = JsonFiles.members(json, "a CA");
    byte[] encoded = Base64.getDecoder().decode(JsonFiles.string(fields.get("certificate"), "certificate"));
    try {
      return new Authority(JsonFiles.number(fields.get("number"), "number"),
          (X509Certificate) CertificateFactory.getInstance("X.509")
              .generateCertificate(new ByteArrayInputStream(encoded)));
    } catch (CertificateException e) {
      throw new IllegalArgumentException("a CA's certificate is damaged", e);
    }
  }
}
