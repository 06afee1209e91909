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
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 20, cache: npm }
      # The script installs packages and starts a Docker engine where none answers.
      - run: sudo --preserve-env=CI,PATH bash .ci/run --shard ${{ matrix.shard }}/3

  first-steps:
    strategy:
      matrix: { node: [20, 22, 24] }
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: '${{ matrix.node }}', cache: npm }
      - run: npm ci && npm start
