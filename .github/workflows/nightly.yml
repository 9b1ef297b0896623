# This workflow has never run. actionlint checks it in `bash .ci/run package`.
name: Nightly
on: { schedule: [{ cron: '0 3 * * *' }], workflow_dispatch: {} }
permissions: { contents: read }
jobs:
  full:
    runs-on: ubuntu-latest
    # `.ci/run` installs Debian's packages, and Ubuntu has no `chromium-headless-shell`.
    container: node:26-bookworm
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v6
      - uses: actions/setup-go@v6
        with: { go-version: '1.27', cache: false }
      - uses: dtolnay/rust-toolchain@1.100.1
        with: { components: 'clippy, rustfmt' }
      - uses: mamba-org/setup-micromamba@v2
        with:
          environment-name: tools
          create-args: openjdk=25 maven=3.10 python=3.15 pip gcc=16 gxx=16 cmake=4.4
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: bash .ci/run full
        # A login shell activates the environment.
        shell: bash -el {0}
