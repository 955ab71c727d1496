name: Build

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

jobs:
  lint:
    runs-on: ubuntu-24.04
    container: swift:6.3-bookworm
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Debian has no actionlint, and the container has no micromamba to install it.
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - run: go install github.com/rhysd/actionlint/cmd/actionlint@v1.7.12
        env:
          GOBIN: /usr/local/bin
      - run: Packaging/require-tool make make
      - run: make lint

  sanitize:
    runs-on: ubuntu-24.04
    container:
      image: swift:6.3-bookworm
      # On some kernels the thread sanitizer restarts itself without random addresses, which Docker's default profile forbids.
      options: --security-opt seccomp=unconfined
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: Packaging/require-tool make make
      - run: make sanitize

  linux:
    strategy:
      fail-fast: false
      matrix:
        runner: [ubuntu-24.04, ubuntu-24.04-arm]
    runs-on: ${{ matrix.runner }}
    # The libraries of this system are bundled, so it determines the oldest glibc.
    container: swift:6.3-bookworm
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: Packaging/require-tool make make
      - run: make test-swift test-package test-browser
      - uses: actions/upload-artifact@v7
        with:
          name: packages-${{ matrix.runner }}
          path: dist
          if-no-files-found: error

  macos:
    runs-on: macos-26
    # Nobody has run the program on macOS yet, so this job must not block a release.
    continue-on-error: true
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: Packaging/with-homebrew make test-package
      - uses: actions/upload-artifact@v7
        with:
          name: packages-macos
          path: dist
          if-no-files-found: error
      # The command tests need Linux's tools, such as util-linux's script.
      - run: Packaging/with-homebrew swift test --skip '^CommandTests\.'

  action:
    needs: linux
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v8
        with:
          name: packages-ubuntu-24.04
          path: dist
      - uses: ./
        with:
          path: samples/etcd-leader-killed/*.log
          wheel: dist
