name: Run as root on Debian

on:
  workflow_call:
    inputs:
      name:
        type: string
        required: true
      command:
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: debian:12
      # The fault harness creates namespaces, loop devices and a Docker engine.
      options: --privileged --init --ulimit memlock=67108864
      volumes: ['/dev:/dev', '/tmp']
    steps:
      - name: Install the build tools
        run: |
          apt-get update -q
          apt-get install -q -y --no-install-recommends binutils bzip2 ca-certificates curl git maven procps python3-pip python3-venv
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build the previous release.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version-file: .github/java-version
      - uses: mamba-org/setup-micromamba@v2
      - name: Run
        shell: bash
        env:
          COMMAND: ${{ inputs.command }}
        run: |
          # The fault harness limits processor time. Cgroup v2 enables controllers only below a group without processes.
          mkdir /sys/fs/cgroup/job
          until echo '+cpu +cpuset +memory +pids' > /sys/fs/cgroup/cgroup.subtree_control; do
            [ $((attempts += 1)) -le 10 ]
            xargs -rn1 < /sys/fs/cgroup/cgroup.procs > /sys/fs/cgroup/job/cgroup.procs || true
          done
          bash -c "$COMMAND"
      - name: Keep the logs
        if: always()
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ inputs.name }}
          include-hidden-files: true
          path: |
            **/target/*-reports
            **/target/cluster-logs
            target/*.log
            /tmp/spike-*/**/*.log
            target/chaos
            target/ci
            target/nightly
            target/release-check
      - name: Keep the passed steps of the release check
        uses: actions/upload-artifact@v5
        with:
          name: passed-${{ inputs.name }}
          path: target/release-check/*/*.passed
          if-no-files-found: ignore
          overwrite: true
