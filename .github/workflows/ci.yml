name: ci
on:
  pull_request:
  push: { branches: [main] }
  workflow_dispatch:

permissions: { contents: read }

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3] }
    runs-on: ubuntu-latest
    # The tests use the servers and the C compiler of Debian 12.
    container: { image: 'node:26-bookworm', options: --init --privileged --shm-size 4g -v /var/lib/docker }
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/toolchains
      - run: bash .ci/run --shard ${{ matrix.shard }}/3

  # The README's two commands, on a host that has only Node and git.
  first-steps:
    strategy:
      matrix: { node: [20, 22, 24, 26] }
    runs-on: ubuntu-latest
    container: { image: 'node:${{ matrix.node }}-slim', options: --init }
    timeout-minutes: 15
    steps:
      - run: apt-get update && apt-get install --yes --no-install-recommends git ca-certificates
      - uses: actions/checkout@v4
      - run: git config --global --add safe.directory "$PWD"
      - run: npm ci && npm start
      - run: npm test
