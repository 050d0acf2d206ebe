# Runs the README's test command. .ci/run has the slow tests and the linters.
name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn --batch-mode --no-transfer-progress verify
      - if: failure()
        uses: actions/upload-artifact@v6
        with:
          name: test-reports
          path: "**/target/*-reports/"
