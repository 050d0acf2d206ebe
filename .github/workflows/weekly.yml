# Runs the linters and every tier of the tests.
name: Weekly

on:
  schedule:
    - cron: "17 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  everything:
    runs-on: ubuntu-latest
    timeout-minutes: 180
    # .ci/run needs root on Debian. Its tests make network namespaces and mounts, and keep their files in /dev/shm.
    container:
      image: debian:12
      options: --privileged --init --shm-size=12g
    steps:
      - run: apt-get update && apt-get install -y binutils bzip2 ca-certificates curl gcc git libc6-dev maven openssl procps unzip xz-utils
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the list of files that are exempt from lint is compared with its history
          persist-credentials: false
      - uses: ./.github/actions/java
      - uses: mamba-org/setup-micromamba@v3
        with:
          environment-name: tools
          create-args: python=3.15 pip nodejs=26
      # A login shell would activate that environment, but Debian's profile would drop Java and Maven from the PATH.
      - run: |
          PATH="$MAMBA_ROOT_PREFIX/envs/tools/bin:$(dirname "$MAMBA_EXE"):$PATH"
          git config --global --add safe.directory "$PWD"
          .ci/run release --keep-going
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: "**/target/*-reports/"
