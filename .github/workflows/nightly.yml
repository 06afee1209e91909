# Searches with more seeds than a test can. All tests run in ci.yml.
name: nightly
on:
  schedule: [{ cron: '17 1 * * *' }]
  workflow_dispatch:

permissions: { contents: read }

jobs:
  campaign:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix: { shard: [1, 2, 3, 4] }
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26, cache: npm }
      - run: npm ci
      # The run number gives each night new seeds.
      - run: |
          npx faultline campaign --nemesis swarm --seeds ${{ github.run_number }}00000.. --budget 60m \
            --shard ${{ matrix.shard }}/4 --reporter list,html,github --out runs
      - uses: actions/upload-artifact@v4
        if: always()
        with: { name: 'campaign-${{ matrix.shard }}', path: runs }

  fuzz:
    runs-on: ubuntu-latest
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-node@v4
        with: { node-version: 26, cache: npm }
      - run: npm ci
      - run: FAULTLINE_FUZZ=100000 FAULTLINE_FUZZ_RUNS=100000 npx vitest run checkers --test-timeout 3600000
