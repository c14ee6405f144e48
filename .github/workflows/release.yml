# Runs the nightly steps on a tag such as v1.2.3, builds the release, tests its files, and attaches them to a GitHub release. See docs/reference/compatibility.md.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions: {}

jobs:
  nightly:
    permissions:
      contents: read
    uses: ./.github/workflows/nightly.yml

  arm64:
    runs-on: ubuntu-24.04-arm
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Build and test the packages and the image
        run: |
          ./spike package
          deploy/check.sh
          scripts/release/image.sh --packages target/package target/package/image.tar
      - uses: actions/upload-artifact@v5
        with:
          name: arm64
          path: target/package
          if-no-files-found: error

  build:
    needs: [nightly, arm64]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          # The comparison with earlier releases builds their commits.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last is the default.
          java-version: |
            21
            25
      - name: Check the tag
        run: |
          version=$(scripts/version.py)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "::error::the tag is $GITHUB_REF_NAME, but the version is $version"; exit 1; }
      - uses: actions/download-artifact@v6
        with:
          name: arm64
          path: ${{ runner.temp }}/arm64
      - uses: actions/download-artifact@v6
        with:
          pattern: results-*
          merge-multiple: true
          path: ${{ runner.temp }}/nightly
      - name: Build
        run: scripts/release.sh --results "$RUNNER_TEMP/nightly" --include "$RUNNER_TEMP/arm64" "$RUNNER_TEMP/release"
      - name: Test the files
        run: CLIENT_JAVA_HOME=$JAVA_HOME_21_X64 deploy/check.sh "$RUNNER_TEMP/release"
      - name: Compare with a second build
        run: scripts/reproduce.sh "$RUNNER_TEMP/release"
      - name: Compare with earlier releases
        run: |
          sudo apt-get update -q
          sudo apt-get install -q -y python3-yaml
          scripts/compatibility.py
          scripts/compare-api.sh
          scripts/test-upgrade.sh
      - name: Extract the release notes
        run: awk '/^## / { if (seen++) exit; next } seen' CHANGELOG.md > "$RUNNER_TEMP/release/notes.md"
      - uses: actions/upload-artifact@v5
        with:
          name: release
          path: ${{ runner.temp }}/release
          compression-level: 0
          if-no-files-found: error

  # A job of its own, so that the build and its plugins never have a token that can write.
  publish:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v6
        with:
          name: release
          path: release
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          mv release/notes.md .
          (cd release && sha256sum --check SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "SPIKE for Java ${GITHUB_REF_NAME#v}" --notes-file notes.md release/*
