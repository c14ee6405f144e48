name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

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
      # Steps that use each other's files share a job. Named steps always run, and each job starts without results.
      - id: list
        run: |
          names=$(scripts/nightly.sh --help | sed -n 's/^Steps. //p' |
            jq -cR 'split(" ") - ["java21", "arm64", "release", "kubernetes", "image", "x86-64-v2"]
              + ["java21 arm64 release kubernetes", "image x86-64-v2"]')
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
