# Runs the README's test command on Linux and macOS, and the demo on Windows. weekly.yml has the slow tests and the linters.
name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: mvn --batch-mode --no-transfer-progress verify
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-${{ matrix.os }}
          path: "**/target/*-reports/"

  # Many tests need sh, links or modes, and the end-to-end tests start the launcher for sh.
  windows:
    runs-on: windows-latest
    timeout-minutes: 30
    defaults:
      run:
        shell: cmd
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/java
      - run: mvn --batch-mode --no-transfer-progress package -DskipTests
      - run: .\fileswarm.cmd demo --once
      - run: >-
          mvn --batch-mode --no-transfer-progress --projects protocol,tracker-service,peer-agent test
          "-Dtest=**/protocol/**/*Test,**/platform/**/*Test" -Dtest.tags=!slow
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports-windows
          path: "**/target/*-reports/"
