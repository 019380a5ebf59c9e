# Runs each suite of .ci/run in a job of its own. Every night, it also runs the long tier, the ordinary year on the native
# executable, and a search of fresh seeds.
name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.event_name }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ matrix.suite == 'long' && 360 || 90 }}
    strategy:
      fail-fast: false
      matrix:
        suite: >-
          ${{ fromJSON((github.event_name == 'push' || github.event_name == 'pull_request')
          && '["default", "modules", "simulations", "system"]'
          || '["default", "modules", "simulations", "system", "long", "native", "seeds"]') }}
    container:
      # The tests need Debian's packages, mount small file systems, and leave orphans for an init process to reap.
      image: debian:12
      options: --privileged --init
    defaults:
      run:
        shell: bash
    env:
      DEBIAN_FRONTEND: noninteractive
      LANG: C.UTF-8
      SUITE: ${{ matrix.suite }}
      XDG_CACHE_HOME: /var/cache
    steps:
      - name: Install Git, Java 17 and Maven
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends bzip2 ca-certificates curl git jq maven openjdk-17-jdk-headless procps python3
          git config --system --add safe.directory "$GITHUB_WORKSPACE"

      - uses: actions/checkout@v5
        with:
          # The upgrade tests build a release from the history.
          fetch-depth: 0
          persist-credentials: false

      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25

      - name: Put Java 25 where the tests find it, and build with Java 17
        run: |
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
          echo JAVA_HOME=/usr/lib/jvm/java-17-openjdk-amd64 >> "$GITHUB_ENV"
          echo /usr/lib/jvm/java-17-openjdk-amd64/bin >> "$GITHUB_PATH"

      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none

      - name: Test
        run: |
          case $SUITE in
            seeds) src/harness/search-seeds 60 ;;
            # Some long tests need more programs than CI has. They say so, and are skipped.
            long) source .ci/install && CI=false mvn -B verify -Plong --fail-at-end ;;
            native) source .ci/install && CI=true src/harness/native-image/check year ;;
            *) .ci/run "$SUITE" ;;
          esac

      - uses: actions/upload-artifact@v5
        if: failure()
        with:
          name: ${{ matrix.suite }}
          retention-days: 14
          path: |
            target/ci/*.log
            target/seeds
            src/*/target/surefire-reports
            src/*/*/target/surefire-reports
            src/*/*/*/target/surefire-reports
            src/harness/systemtest/target/processes/**/std*.log
