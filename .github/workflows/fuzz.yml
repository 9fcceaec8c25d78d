# Fuzzes every protocol each night on sixteen machines, with new seeds for each run of the workflow.
name: fuzz
on:
  schedule:
    - cron: "23 2 * * *"
  workflow_dispatch:
    inputs:
      seeds:
        description: the number of seeds for each scenario
        default: "50000"

permissions:
  contents: read

concurrency:
  group: fuzz

env:
  SEEDS: ${{ inputs.seeds || '50000' }}
  SCENARIOS: >-
    balancer/calm block-store/calm coap/calm consensus/groups-decide controller/calm coordination/calm counter/calm
    discovery/calm file-lock/calm generals/calm kafka/calm link/calm lock/calm logical-clocks/calm mapreduce/calm
    mqtt/calm multi-paxos/calm paxos/calm primary-backup/calm quorum-store/calm raft/calm raft/register
    redlock/calm saga-by-events/calm saga/calm services/calm sharded-store/calm stream/calm three-phase-commit/calm
    try-confirm-cancel/calm two-phase-commit/calm

jobs:
  shard:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # All shards need the same base seed, so it must not depend on the clock.
      - run: |
          read -ra scenarios <<<"$SCENARIOS"
          ./faultline fuzz "${scenarios[@]}" --seeds "$SEEDS" --base-seed "$GITHUB_SHA-$GITHUB_RUN_ID" --time 30m --canary --shard "$SHARD"
        env:
          SHARD: ${{ matrix.shard }}/${{ strategy.job-total }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: part-${{ matrix.shard }}
          path: faultline-out/parts/
          overwrite: true

  merge:
    needs: shard
    if: ${{ !cancelled() }}
    runs-on: ubuntu-latest
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: actions/download-artifact@v8
        with:
          pattern: part-*
          path: parts
      # The cache holds the failures of earlier nights, which are the regression corpus.
      - uses: actions/cache/restore@v6
        with:
          path: faultline-out
          key: fuzz-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: fuzz-
      - run: ./faultline merge parts --junit-xml faultline-out/fuzz.xml
      - uses: actions/cache/save@v6
        if: always()
        with:
          path: faultline-out
          key: fuzz-${{ github.run_id }}-${{ github.run_attempt }}
      - uses: actions/upload-artifact@v7
        if: always()
        with:
          name: fuzz
          path: faultline-out/
          if-no-files-found: ignore
          overwrite: true
