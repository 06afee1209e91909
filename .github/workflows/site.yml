name: site
on:
  push: { branches: [main] }
  workflow_dispatch:

permissions: { contents: read }
concurrency: { group: site }

jobs:
  site:
    runs-on: ubuntu-latest
    # Debian's servers are the versions that docs/bugs-found.md names.
    container: { image: 'node:26-bookworm', options: --privileged --shm-size 4g -v /var/lib/docker }
    timeout-minutes: 60
    permissions: { contents: read, pages: write, id-token: write }
    environment: { name: github-pages, url: '${{ steps.deploy.outputs.page_url }}' }
    steps:
      - uses: actions/checkout@v4
      - uses: ./.github/actions/toolchains
      - name: Install the servers of "Bugs found"
        run: |
          bash tools/scripts/ensure-docker.sh
          sh tools/scripts/ensure-servers.sh
          sh tools/scripts/apt-install.sh chromium
          micromamba create -y -p /opt/postgresql-12.3 -c conda-forge postgresql=12.3
          mkdir /opt/etcd-3.5.0 && cd /opt/etcd-3.5.0
          go mod init etcd-3.5.0 && go get go.etcd.io/etcd/server/v3@v3.5.0 && go build -o etcd go.etcd.io/etcd/server/v3
      - run: npm ci
      - id: pages
        uses: actions/configure-pages@v5
      - run: npm ci && npm run reports && npm run api && npm run build && npm run lighthouse
        working-directory: tools/site
        env:
          SITE_BASE: ${{ steps.pages.outputs.base_path }}/
          SITE_SOURCES: ${{ github.server_url }}/${{ github.repository }}/blob/${{ github.sha }}
          CHROME_PATH: /usr/bin/chromium
      - uses: actions/upload-pages-artifact@v3
        with: { path: tools/site/dist }
      - id: deploy
        uses: actions/deploy-pages@v4
