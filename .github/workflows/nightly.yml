name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  steps:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      # The runners have neither cgroup v1 nor SPIRE, and the release uses the output of two other steps.
      - id: list
        run: |
          names=$(scripts/nightly.sh --help | sed -n 's/^Steps. //p' |
            jq -cR 'split(" ") - ["kubernetes", "spire", "java21", "arm64", "release"] + ["java21 arm64 release"]')
          echo "names=$names" >> "$GITHUB_OUTPUT"

  # One job for each step, because together they can exceed a job's six hours.
  nightly:
    needs: steps
    strategy:
      fail-fast: false
      max-parallel: 6
      matrix:
        step: ${{ fromJSON(needs.steps.outputs.names) }}
    uses: ./.github/workflows/debian.yml
    with:
      name: ${{ matrix.step }}
      command: scripts/nightly.sh ${{ matrix.step }}
