name: CI

on:
  push:
    branches: [main]
  pull_request:
  # An advisory can appear while nothing changes here.
  schedule:
    - cron: "17 5 * * 1"

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  check:
    name: ${{ matrix.script }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        script: [.ci/run, .ci/audit]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - name: Build the dev container
        run: docker build --tag custodian-dev .devcontainer
      # Tests trace their servers, and mount small and failing disks. That needs privileges.
      - name: Run the script
        env:
          SCRIPT: ${{ matrix.script }}
        run: >-
          docker run --rm --init --privileged --tmpfs /dev/shm:exec,size=4g --env CI --volume "$PWD:/checkout:ro" custodian-dev
          bash -euc 'cp --recursive /checkout /custodian; cd /custodian; "$0"' "$SCRIPT"

  platform:
    name: platform check on ${{ matrix.machine }}
    runs-on: ${{ matrix.machine }}
    timeout-minutes: 30
    strategy:
      fail-fast: false
      matrix:
        machine: [windows-2025, macos-15, ubuntu-24.04-arm]
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - uses: actions/setup-dotnet@a98b56852c35b8e3190ac28c8c2271da59106c68 # v6.0.0
        with:
          global-json-file: global.json
      - run: dotnet run --project tests/tools/Custodian.PlatformCheck
