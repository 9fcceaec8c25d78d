# Makes a draft release from a tag. release/README.md has the steps around it, and the secrets and variables.
name: release
on:
  push:
    tags: ["v*"]

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  tag:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v7
      - run: release/notes "$GITHUB_REF_NAME"

  ci:
    needs: tag
    uses: ./.github/workflows/ci.yml

  # A runtime can be linked only on its own platform.
  archive:
    needs: tag
    strategy:
      fail-fast: false
      matrix:
        # Temurin has no JDK 25 for Windows on Arm.
        runner: [ubuntu-24.04, ubuntu-24.04-arm, macos-15-intel, macos-15, windows-2025]
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - id: build
        run: |
          archive=$(release/archive)
          echo "archive=$archive" >>"$GITHUB_OUTPUT"
      - run: release/check-archive "$ARCHIVE"
        env:
          ARCHIVE: ${{ steps.build.outputs.archive }}
      - name: Check the action
        uses: ./
        with:
          archive: ${{ steps.build.outputs.archive }}
          name: action-on-${{ matrix.runner }}
          scenarios: raft/calm
          options: --seeds 200
      - if: runner.os == 'Linux'
        run: release/image "$ARCHIVE"
        env:
          ARCHIVE: ${{ steps.build.outputs.archive }}
      - uses: actions/upload-artifact@v7
        with:
          name: release-${{ matrix.runner }}
          path: target/release/faultline-*
          compression-level: 0
          if-no-files-found: error
          overwrite: true

  # CI leaves the site, the library files of earlier releases, and the long tests of the launcher and the action to this nightly slice.
  distribution:
    needs: tag
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - run: .ci/nightly distribution

  draft:
    needs: [ci, distribution, archive]
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
      - uses: actions/download-artifact@v8
        with:
          pattern: release-*
          merge-multiple: true
          path: target/release
      - run: release/draft "$GITHUB_REF_NAME"
        env:
          GH_TOKEN: ${{ github.token }}

  # Nothing can be withdrawn from Central, so the owner uploads the bundle there.
  central:
    needs: draft
    runs-on: ubuntu-latest
    timeout-minutes: 30
    env:
      DEVELOPER_NAME: ${{ vars.DEVELOPER_NAME }}
      DEVELOPER_EMAIL: ${{ vars.DEVELOPER_EMAIL }}
    steps:
      - uses: actions/checkout@v7
      - id: account
        run: release/configured "the bundle for Maven Central" GPG_PRIVATE_KEY DEVELOPER_NAME DEVELOPER_EMAIL
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
      - if: steps.account.outputs.ready
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: steps.account.outputs.ready
        run: mvn -B -Dquick -Dnightly verify -pl src-test,protocols/assertions -am -Dtest=MavenReleaseTest -Dsurefire.failIfNoSpecifiedTests=false
      - if: steps.account.outputs.ready
        run: |
          gpg --batch --import <<<"$GPG_PRIVATE_KEY"
          url=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY
          release/maven "$RUNNER_TEMP/bundle" "-Dfaultline.url=$url" "-Dfaultline.scm.url=$url" \
            "-Dfaultline.scm.connection=scm:git:$url.git" \
            "-Dfaultline.developer.name=$DEVELOPER_NAME" "-Dfaultline.developer.email=$DEVELOPER_EMAIL"
        env:
          GPG_PRIVATE_KEY: ${{ secrets.GPG_PRIVATE_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
      - if: steps.account.outputs.ready
        uses: actions/upload-artifact@v7
        with:
          name: central-bundle
          path: ${{ runner.temp }}/bundle
          if-no-files-found: error
          overwrite: true

  registry:
    needs: draft
    runs-on: ubuntu-latest
    timeout-minutes: 20
    env:
      IMAGE: ${{ vars.IMAGE }}
      REGISTRY_USER: ${{ vars.REGISTRY_USER }}
    steps:
      - uses: actions/checkout@v7
      - id: account
        run: release/configured "pushing the image" IMAGE REGISTRY_USER REGISTRY_TOKEN
        env:
          REGISTRY_TOKEN: ${{ secrets.REGISTRY_TOKEN }}
      - if: steps.account.outputs.ready
        uses: actions/download-artifact@v8
        with:
          pattern: release-ubuntu-*
          merge-multiple: true
          path: target/release
      - if: steps.account.outputs.ready
        run: release/push-image "$IMAGE"
        env:
          REGISTRY_TOKEN: ${{ secrets.REGISTRY_TOKEN }}

  site:
    needs: draft
    runs-on: ubuntu-latest
    timeout-minutes: 30
    outputs:
      ready: ${{ steps.account.outputs.ready }}
    steps:
      - uses: actions/checkout@v7
      - id: account
        run: release/configured "the site" PUBLISH_SITE
        env:
          PUBLISH_SITE: ${{ vars.PUBLISH_SITE == 'true' || '' }}
      - if: steps.account.outputs.ready
        uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
      - if: steps.account.outputs.ready
        run: release/site/build
      - if: steps.account.outputs.ready
        uses: actions/upload-pages-artifact@v5
        with:
          path: target/site

  pages:
    needs: site
    if: needs.site.outputs.ready
    runs-on: ubuntu-latest
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
