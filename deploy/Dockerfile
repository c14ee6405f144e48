# An image of the command and the servers, from the archive that `./spike package` makes:
#   docker build -f deploy/Dockerfile -t spike target/package
# It takes any base with bash, glibc and libstdc++; one without apt must have a CA bundle.
# Run it read-only, with a place to write for a node, and room to lock keys:
#   docker run --read-only --tmpfs /tmp:exec --ulimit memlock=67108864 --cap-drop ALL --security-opt no-new-privileges \
#     --env-file nexus.env -v spike-data:/data -v /run/spire/agent/public:/run/spire/agent/public spike nexus
# Every role runs as user 10001 here, so `unix:uid` selectors would give a Keeper the identity of Nexus, too: register containers with the SPIRE
# agent by `docker:` selectors, such as a label for each role, or by `k8s:` ones, such as a service account for each.
ARG BASE=debian:12-slim
FROM ${BASE} AS unpacked
ADD spike-*-linux-x64.tar.gz /opt/
RUN mv /opt/spike-* /opt/spike && install -d -o 10001 -g 10001 -m 700 /data

FROM ${BASE}
# The runtime has no certificate authorities of its own.
RUN if [ ! -s /etc/ssl/certs/ca-certificates.crt ] && command -v apt-get > /dev/null; then \
      apt-get update && apt-get install -y --no-install-recommends ca-certificates && rm -rf /var/lib/apt/lists/*; \
    fi
# The JVM trusts its caches by the files' times, which a copy between stages keeps.
COPY --from=unpacked /opt/spike /opt/spike
COPY --from=unpacked --chown=10001:10001 /data /data
ENV SPIKE_NEXUS_DATA_DIR=/data SPIFFE_ENDPOINT_SOCKET=unix:///run/spire/agent/public/api.sock
USER 10001:10001
VOLUME /data
ENTRYPOINT ["/opt/spike/bin/spike"]
