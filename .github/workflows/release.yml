name: release
on:
  push: { tags: ['v*'] }

permissions: { contents: read }

jobs:
  package:
    runs-on: ubuntu-latest
    container: { image: 'node:26-bookworm', options: --init --privileged --shm-size 4g -v /var/lib/docker }
    timeout-minutes: 90
    # `id-token` lets npm record which commit and workflow made the package.
    permissions: { contents: read, id-token: write }
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/toolchains
      - uses: actions/setup-node@v4
        with: { node-version: 26, registry-url: 'https://registry.npmjs.org' }
      - name: The tag names the version of package.json, and the changelog describes it
        run: |
          version=$(node -p "require('./package.json').version")
          test "$GITHUB_REF_NAME" = "v$version"
          test "$(node -p "require('./checkers/package.json').version")" = "$version"
          test "$(node -p "require('./tools/create/package.json').version")" = "$version"
          grep -qE "^## $version \([0-9]{4}-[0-9]{2}-[0-9]{2}\)$" CHANGELOG.md
      - run: bash .ci/run
      - run: npm publish --provenance --access public --include-workspace-root --workspaces
        env: { NODE_AUTH_TOKEN: '${{ secrets.NPM_TOKEN }}' }
