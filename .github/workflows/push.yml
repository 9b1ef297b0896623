# This workflow has never run. actionlint checks it in `bash .ci/run package`.
name: Push
on: { push: {}, pull_request: {} }
permissions: { contents: read }
jobs:
  quick:
    runs-on: ubuntu-latest
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - uses: actions/setup-go@v6
        with: { go-version: '1.27', cache-dependency-path: adapters/etcd/go.sum }
      - run: bash .ci/run quick
  test:
    strategy:
      fail-fast: false
      matrix: { os: [macos-latest, windows-latest] }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-node@v6
        with: { node-version: 26 }
      - run: npm ci
      - run: npm run test:slow
