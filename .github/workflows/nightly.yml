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
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      # The guides name the jars of the adapters.
      - run: mvn -B -Dquick -DskipTests package
      - run: mvn -B -Dquick -Dnightly -Pspark verify
      - run: mvn -B -Dquick -DskipTests -Dmaven.javadoc.skip=false -Pspark verify

  # A job of its own, so that it also runs when the tests of an earlier module fail.
  growth:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -Dquick -Dnightly test -pl src-test -am -Dtest=GrowthTest -Dsurefire.failIfNoSpecifiedTests=false
