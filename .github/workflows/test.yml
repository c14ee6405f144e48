name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true

jobs:
  platform:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Build and run the quick start
        run: TMPDIR=/tmp scripts/test/quick-start.sh ./spike
      - name: Test
        if: runner.os == 'Linux'
        run: mvn -B verify && mvn -B verify -Papi && mvn -B test -Pslow
      # The clusters inside a test's JVM reserve their ports in a way that needs Linux.
      - name: Run the smoke tests
        if: runner.os == 'macOS'
        run: scripts/test/smoke.sh
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v5
        with:
          name: logs-${{ matrix.runner }}
          include-hidden-files: true
          path: |
            **/target/*-reports
            **/target/cluster-logs
            target/*.log
            /tmp/spike-*/**/*.log

  ci:
    strategy:
      fail-fast: false
      matrix:
        stage: [verify, lint, api, servers, tools, system, upgrade]
    uses: ./.github/workflows/debian.yml
    with:
      name: ci-${{ matrix.stage }}
      command: .ci/run ${{ matrix.stage }}
