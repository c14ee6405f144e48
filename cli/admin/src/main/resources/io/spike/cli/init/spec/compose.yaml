# Written by 'spike init', which replaces this file. Put your own settings into compose.override.yaml.
name: spike

x-container: &container
  image: ${SPIKE_IMAGE:-localhost/spike}
  network_mode: host
  read_only: true
  tmpfs: ["/tmp:exec", /data]
  security_opt: ["no-new-privileges:true"]
  # This driver bounds the logs, which include the audit stream.
  logging: {driver: local}

x-server: &server
  <<: *container
  restart: unless-stopped
  stop_grace_period: 60s
  cap_drop: [ALL]
  ulimits: {memlock: 8388608, core: 0}
  depends_on:
    install: {condition: service_completed_successfully}

services:
  # Checks this machine, gives each server its own files, and creates the sealer's key.
  install:
    <<: *container
    command: [init, install, --compose, /host]
    user: "0"
    volumes:
      - .:/host:ro
      - installed:/etc/spike
      - keeper-config:/etc/spike/keeper
      - nexus-config:/etc/spike/nexus
      - keeper-data:/var/lib/spike-keeper
      - nexus-data:/var/lib/spike/nexus
      - @BACKUP@:@BACKUP@

  keeper:
    <<: *server
    command: [keeper]
    env_file: keeper/settings.env
    labels: {spike.sealer-revision: "@SEALER@"}
    environment: {SPIKE_JVM_OPTIONS: -Xmx128m}
    volumes:
      - keeper-config:/etc/spike/keeper:ro
      - keeper-data:/var/lib/spike-keeper

  nexus:
    <<: *server
    command: [nexus]
    env_file: nexus/settings.env
    labels: {spike.bucket-ca-revision: "@BUCKET_CA@"}
    volumes:
      - nexus-config:/etc/spike/nexus:ro
      - nexus-data:/var/lib/spike/nexus
      # With rslave, the node sees a disk that is mounted at @BACKUP@ after its start.
      - @BACKUP@:@BACKUP@:rslave

volumes:
  installed:
  keeper-config:
  nexus-config:
  keeper-data:
  nexus-data:
