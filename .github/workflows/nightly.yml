# This workflow has never run. actionlint checks it in `bash .ci/run package`.
name: Nightly
on: { schedule: [{ cron: '0 3 * * *' }], workflow_dispatch: {} }
permissions: { contents: read }
jobs:
  full:
    runs-on: ubuntu-latest
    # `.ci/run` installs Debian's packages, and Ubuntu has no `chromium-headless-shell`.
    container: node:20-bookworm
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with: { go-version: '1.26', cache: false }
      - uses: dtolnay/rust-toolchain@1.95.0
        with: { components: 'clippy, rustfmt' }
      - uses: mamba-org/setup-micromamba@v2
      - name: Install Java and Python
        run: |
          apt-get update
          apt-get install --yes --no-install-recommends openjdk-17-jdk-headless maven python3-pip python3-venv
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run full
