name: Whitewater
description: Tests a Raft implementation with scenarios and random faults
inputs:
  adapter:
    description: The program that runs your implementation, with its arguments
    required: true
  build:
    description: The command that builds it
    default: 'true'
  minutes:
    description: How long to search for bugs with random runs
    default: '10'
  known:
    description: A list of known findings, which do not fail the job
    default: ''
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v4
      with:
        node-version: 22
    # Scenarios that failed before are run first.
    - uses: actions/cache/restore@v4
      with:
        path: whitewater-out
        key: whitewater-${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: whitewater-
    - run: '"$GITHUB_ACTION_PATH/integrations/github/test-adapter.sh" "$ADAPTER" "$MINUTES" "$BUILD" "$KNOWN"'
      shell: bash
      env:
        ADAPTER: ${{ inputs.adapter }}
        BUILD: ${{ inputs.build }}
        KNOWN: ${{ inputs.known }}
        MINUTES: ${{ inputs.minutes }}
    - uses: actions/cache/save@v4
      if: always()
      with:
        path: whitewater-out
        key: whitewater-${{ github.run_id }}-${{ github.run_attempt }}
    - uses: actions/upload-artifact@v4
      if: always()
      with:
        name: whitewater-scenarios
        path: whitewater-out
        if-no-files-found: ignore
    - uses: actions/upload-artifact@v4
      if: always()
      with:
        name: whitewater-pages
        path: whitewater-pages
        if-no-files-found: ignore
