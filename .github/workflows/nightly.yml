# The tests that take too long for every change.
name: nightly
on:
  schedule:
    - cron: "47 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    runs-on: ubuntu-latest
    timeout-minutes: 40
    strategy:
      fail-fast: false
      matrix:
        slice: [figures, library, laws, explore, scores, shrinking, growth, guides, release, distribution, user-protocols, user-programs, programs, real-servers, zookeeper, kafka, maelstrom, spark]
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - if: matrix.slice == 'real-servers'
        uses: mamba-org/setup-micromamba@v2
      - run: .ci/nightly "$SLICE"
        env:
          SLICE: ${{ matrix.slice }}
