name: Nightly

on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  # GitHub ends this job after six hours.
  tests:
    uses: ./.github/workflows/debian.yml
    with:
      name: nightly
      command: SPIKE_CI_PODS=no scripts/nightly.sh

  pods:
    uses: ./.github/workflows/pods.yml
    with:
      command: scripts/nightly.sh pods
