# Runs every test on Linux with Node 20, and the quick tests and those of the kernel with the newer versions.
# .ci/sets lists what each group runs.
name: Nightly

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    strategy:
      fail-fast: false
      matrix:
        node: [20]
        group: [change, nightly, full, soak]
        include:
          - { node: 22, group: test processes }
          - { node: 24, group: test processes }
          - { node: 26, group: test processes }
    runs-on: ubuntu-latest
    timeout-minutes: 180
    # .ci/run installs Debian's packages. The grader's sandbox makes namespaces, which a plain container forbids.
    container:
      image: node:${{ matrix.node }}-bookworm
      options: --init --privileged --shm-size 2g
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
          persist-credentials: false
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.group }}
