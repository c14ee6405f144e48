# Runs the release check on a tag such as v1.2.3, builds the release, tests its files, and publishes them.
# A manual run is a trial, which publishes nothing. See docs/reference/compatibility.md.
name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']
  workflow_dispatch:

permissions: {}

concurrency: release-${{ github.ref }}

env:
  HELM_VERSION: v4.2.0
  COSIGN_VERSION: v3.0.4

jobs:
  # scripts/release.sh fails if these two jobs leave out a step.
  check:
    permissions:
      contents: read
    uses: ./.github/workflows/debian.yml
    with:
      name: check
      command: scripts/release-check.sh system reads crash partition disk smoke root-key rotation old-data upgrade clients package

  pods:
    permissions:
      contents: read
    uses: ./.github/workflows/pods.yml
    with:
      command: scripts/release-check.sh pods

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
          java-version-file: .github/java-version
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

  macos:
    runs-on: macos-15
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
          java-version-file: .github/java-version
      - name: Build the client archive
        run: ./spike package --client
      - name: Store and read a secret with it
        run: |
          tar -C "$RUNNER_TEMP" -xzf target/package/spike-client-*.tar.gz
          client=$(echo "$RUNNER_TEMP"/spike-client-*)
          # With this option, the JVM fails unless it can use the AOT cache.
          echo -XX:AOTMode=on >> "$client/lean.flags"
          ./spike dev --nodes 1 --keepers 1 > dev.log &
          until grep -qx ready dev.log; do kill -0 $!; sleep 1; done
          "$client/bin/spike" secret put hello greeting=world
          [ "$("$client/bin/spike" run hello -- printenv greeting)" = world ]
          kill $!
      - uses: actions/upload-artifact@v5
        with:
          name: macos
          path: target/package
          if-no-files-found: error

  build:
    needs: [check, pods, arm64, macos]
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 21
      # The last is the default. The packages bundle it, and all platforms must compile the same jars.
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version-file: .github/java-version
      - uses: actions/setup-node@v5
        with:
          node-version: 20
      - uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - uses: sigstore/cosign-installer@v4.1.2
        with:
          cosign-release: ${{ env.COSIGN_VERSION }}
      - name: Check the tag
        if: github.event_name == 'push'
        run: |
          version=$(scripts/version.py)
          [ "$GITHUB_REF_NAME" = "v$version" ] || { echo "::error::the tag is $GITHUB_REF_NAME, but the version is $version"; exit 1; }
      - uses: actions/download-artifact@v6
        with:
          name: arm64
          path: ${{ runner.temp }}/arm64
      - uses: actions/download-artifact@v6
        with:
          name: macos
          path: ${{ runner.temp }}/macos
      - uses: actions/download-artifact@v6
        with:
          pattern: passed-*
          merge-multiple: true
          path: target/release-check
      - name: Build
        run: |
          scripts/release-check.sh --passed
          mode=(--trial)
          [ "$GITHUB_EVENT_NAME" != push ] || mode=()
          scripts/release.sh "${mode[@]}" --include "$RUNNER_TEMP/arm64" --client "$RUNNER_TEMP"/macos/*.tar.gz "$RUNNER_TEMP/release"
      - name: Test the files
        run: CLIENT_JAVA_HOME=$JAVA_HOME_21_X64 deploy/check.sh "$RUNNER_TEMP/release"
      - name: Check that the files can be published
        run: scripts/release/publish.sh --dry-run "$RUNNER_TEMP/release" "ghcr.io/${GITHUB_REPOSITORY,,}"
      - name: Compare with a second build
        run: scripts/reproduce.sh "$RUNNER_TEMP/release"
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
    if: github.event_name == 'push'
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      contents: write
      packages: write
      # Sigstore certifies the workflow's identity, so there is no signing key to keep.
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: azure/setup-helm@v4
        with:
          version: ${{ env.HELM_VERSION }}
      - uses: sigstore/cosign-installer@v4.1.2
        with:
          cosign-release: ${{ env.COSIGN_VERSION }}
      - uses: actions/download-artifact@v6
        with:
          name: release
          path: release
      - name: Publish and sign the image and the chart
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          docker login ghcr.io --username "$GITHUB_ACTOR" --password-stdin <<< "$GH_TOKEN"
          scripts/release/publish.sh release "ghcr.io/${GITHUB_REPOSITORY,,}" > published.txt
          { printf '\n### Image and chart\n\n'; sed 's/^/    /' published.txt; } >> release/notes.md
      - name: Verify the signatures
        run: |
          for repository in "ghcr.io/${GITHUB_REPOSITORY,,}"{,/charts/spike}; do
            cosign verify "$repository:${GITHUB_REF_NAME#v}" \
              --certificate-identity "https://github.com/$GITHUB_WORKFLOW_REF" \
              --certificate-oidc-issuer https://token.actions.githubusercontent.com
          done
      - name: Create the release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          mv release/notes.md .
          (cd release && sha256sum --check SHA256SUMS)
          gh release create "$GITHUB_REF_NAME" --verify-tag --title "SPIKE for Java ${GITHUB_REF_NAME#v}" --notes-file notes.md release/*
