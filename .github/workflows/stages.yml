name: Stages

on:
  schedule:
    - cron: "43 1 * * 6"
  workflow_dispatch:

# It commits nothing. So tests/passes.txt has only the passes that contributors have committed.
permissions:
  contents: read

jobs:
  oldest:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
          # Stages build older releases, and their ages are counted in commits.
          fetch-depth: 0
      - name: Build the dev container
        run: docker build --tag custodian-dev .devcontainer
      # The number of the run is the seed, so that the cases take turns.
      - name: Run the stages whose last pass is oldest
        env:
          TESTS_SEED: ${{ github.run_number }}
        run: >-
          docker run --rm --init --privileged --tmpfs /dev/shm:exec,size=4g --env CI --env TESTS_SEED --volume "$PWD:/checkout:ro"
          custodian-dev bash -euc 'cp --recursive /checkout /custodian; cd /custodian; tests/long.sh --oldest 300'
