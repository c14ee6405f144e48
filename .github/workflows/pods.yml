# The container of debian.yml cannot run pods, because GitHub's runners have cgroup v2. This job uses kind on the runner itself.
name: Run with kind

on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: 100
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version-file: .github/java-version
      # The runner has Docker, kind and kubectl.
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: tools
          create-args: -c conda-forge kubernetes-helm=4.2.0 minio-server
      - name: Run
        env:
          COMMAND: ${{ inputs.command }}
        run: micromamba run -n tools bash -c "$COMMAND"
      - name: Keep the logs
        if: always()
        uses: actions/upload-artifact@v5
        with:
          name: logs-pods
          path: |
            chaos-tests/target/*-reports
            target/nightly
            target/release-check
      - name: Keep the passed steps of the release check
        uses: actions/upload-artifact@v5
        with:
          name: passed-pods
          path: target/release-check/*/*.passed
          if-no-files-found: ignore
          overwrite: true
