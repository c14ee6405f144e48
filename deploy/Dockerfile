# Builds an image with the CLI and the servers from the archive that `./spike package` creates:
#   docker build -f deploy/Dockerfile -t spike target/package
# If the directory has the archives of both architectures, add --build-arg ARCH=x64 or ARCH=arm64.
# Any base image with /bin/bash, glibc and libstdc++ works; one without apt must include a CA bundle.
# Run it read-only, with a writable data volume for Nexus and a memlock limit high enough for keys:
#   docker run --read-only --tmpfs /tmp:exec --ulimit memlock=67108864 --cap-drop ALL --security-opt no-new-privileges \
#     --env-file nexus.env -v spike-data:/data -v /run/spire/agent/public:/run/spire/agent/public spike nexus
# Every role runs as user 10001 here, so `unix:uid` selectors would also give a Keeper the Nexus identity. Register containers with the SPIRE
# agent using `docker:` selectors (such as one label per role) or `k8s:` selectors (such as one service account per role).
ARG BASE=debian:13-slim
FROM ${BASE} AS unpacked
ARG ARCH=*
ADD spike-*-linux-${ARCH}.tar.gz /opt/
RUN mv /opt/spike-* /opt/spike && install -d -o 10001 -g 10001 -m 700 /data
RUN /opt/spike/bin/spike version || { echo 'The archive does not run on this platform; select one with --build-arg ARCH=x64 or ARCH=arm64.' >&2; exit 1; }

FROM ${BASE}
# The bundled Java runtime includes no CA certificates.
RUN if [ ! -s /etc/ssl/certs/ca-certificates.crt ] && command -v apt-get > /dev/null; then \
      apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*; \
    fi
# The JVM validates its AOT caches by file modification time, which COPY between stages preserves.
COPY --from=unpacked /opt/spike /opt/spike
COPY --from=unpacked --chown=10001:10001 /data /data
ENV PATH=/opt/spike/bin:$PATH SPIKE_NEXUS_DATA_DIR=/data SPIFFE_ENDPOINT_SOCKET=unix:///run/spire/agent/public/api.sock
USER 10001:10001
VOLUME /data
ENTRYPOINT ["/opt/spike/bin/spike"]
