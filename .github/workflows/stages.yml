name: Stages

on:
  schedule:
    - cron: "43 1 * * 6"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  stages:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        job: [1, 2, 3, 4, 5, 6]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # The stage "upgrade" builds version 1.7.
          fetch-depth: 0
      - name: Build the dev container
        run: docker build --tag custodian-dev .devcontainer
      # The number of the run is the seed, so that three consecutive runs cover all cases.
      - name: Run this job's share of the stages
        env:
          TESTS_SEED: ${{ github.run_number }}
          INDEX: ${{ strategy.job-index }}
          TOTAL: ${{ strategy.job-total }}
        run: |
          mapfile -t stages < <(tests/long.sh --list | awk -v job="$INDEX" -v jobs="$TOTAL" 'NR % jobs == job { print $1 }')
          docker run --rm --init --privileged --tmpfs /dev/shm:exec,size=4g --env CI --env TESTS_SEED --volume "$PWD:/checkout:ro" \
            custodian-dev bash -euc 'cp --recursive /checkout /custodian; cd /custodian; tests/long.sh "$@"' bash "${stages[@]}"
