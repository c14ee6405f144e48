package io.spike.nexus;

import io.spike.identity.ServerCertificate;
import io.spike.identity.http.TlsProvider;
import io.spike.nexus.config.NexusConfig;
import io.spike.nexus.http.BoringSsl;
import java.io.IOException;
import java.util.Optional;

/** The TLS provider and certificate of the token listener. They load first, so that a bad file starts nothing. */
record ListenerTls(Optional<TlsProvider> nativeTls, Optional<ServerCertificate> certificate) {

  static ListenerTls load(NexusConfig config) throws IOException {
    Optional<TlsProvider> nativeTls = config.logins().nativeTls() ? BoringSsl.load() : Optional.empty();
    ServerCertificate.Files certificateFiles = config.logins().certificate();
    Optional<ServerCertificate> certificate = certificateFiles == null
        ? Optional.empty()
        : Optional.of(ServerCertificate.load(certificateFiles, nativeTls.isPresent()));
    return new ListenerTls(nativeTls, certificate);
  }
}
