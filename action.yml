name: Whitewater
description: Tests a Raft implementation or a service with scenarios and random faults
inputs:
  adapter:
    description: The program that runs your implementation, with its arguments (default is the one in `whitewater.config.json`)
    default: ''
  build:
    description: The command that builds it, or that installs what `build` in `whitewater.config.json` needs
    default: 'true'
  tests:
    description: Your own .raft files, folders or globs, separated by spaces (default is `scenarios`, if it exists)
    default: ''
  known:
    description: A list of known bugs, which do not fail the job (default is the one in `whitewater.config.json` if there is no input `adapter`, or else `known.json`, if it exists)
    default: ''
  fail-on:
    description: The weakest evidence that fails the job, which is outcome, act or convention (default is what the adapter asks for)
    default: ''
  waive:
    description: Rules that do not apply, separated by spaces
    default: ''
  suite-edition:
    description: The edition that draws the suite's random tests, in quotes (default is the one in `whitewater.config.json`, or else the newest)
    default: ''
  minutes:
    description: How many minutes to fuzz at most
    default: '10'
  runs:
    description: How many random runs to make, unless `minutes` ends the search first
    default: ''
  one-more-fault:
    description: How many minutes to repeat the suite and your tests with one more fault (default is not at all)
    default: ''
  seed:
    description: The seed of the random runs (default is the id of the workflow's run)
    default: ''
  cache:
    description: Whether to run the failures that this job saved in earlier runs. With `false`, earlier runs cannot affect the result
    default: 'true'
  working-directory:
    description: The folder in which all commands run, from the top of the repository
    default: '.'
outputs:
  scenarios-artifact:
    description: The name of the artifact with the saved scenarios
    value: whitewater-scenarios-${{ steps.job.outputs.name }}
  pages-artifact:
    description: The name of the artifact with the overview and a viewer for each failure
    value: whitewater-pages-${{ steps.job.outputs.name }}
runs:
  using: composite
  steps:
    # Artifacts and caches are shared by all jobs, so their names tell the jobs of a matrix apart.
    - id: job
      shell: bash
      env:
        MATRIX: ${{ toJSON(matrix) }}
        PLACE: ${{ runner.os }} ${{ runner.arch }} ${{ inputs.working-directory }}
        BUILD: ${{ inputs.build }}
        ADAPTER: ${{ inputs.adapter }}
        FOLDER: ${{ inputs.working-directory }}
        CACHE: ${{ inputs.cache }}
      run: |
        if [[ $CACHE != true && $CACHE != false ]]; then
          echo 'whitewater: set the input "cache" to true or false' >&2
          exit 2
        fi
        sum() { printf %s "$1" | cksum | cut -d ' ' -f 1; }
        words=$(printf %s "$GITHUB_JOB ${MATRIX#null}" | tr -cs 'A-Za-z0-9._' - | cut -c 1-60)
        job="$GITHUB_WORKFLOW $GITHUB_JOB $MATRIX $PLACE"
        any_adapter="whitewater-saved-${words%-}-$(sum "$job")-"
        any_build="$any_adapter$(sum "$ADAPTER")-"
        {
          echo "name=${words%-}-$(sum "$job $BUILD $ADAPTER")"
          echo "folder=$(cd "$FOLDER" && pwd)"
          echo "any_adapter=$any_adapter"
          echo "any_build=$any_build"
          echo "this_build=$any_build$(sum "$BUILD")-"
        } >>"$GITHUB_OUTPUT"
    # Scenarios that failed before are run first. The job's newest cache outlasts an edit of `build` or `adapter`.
    - if: ${{ inputs.cache == 'true' }}
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.job.outputs.folder }}/whitewater-out
        key: ${{ steps.job.outputs.any_build }}
        restore-keys: |
          ${{ steps.job.outputs.any_build }}
          ${{ steps.job.outputs.any_adapter }}
    # Calls of a reusable workflow may differ only in `build`, and then the newest is another's. The last key is that of 0.6.0.
    - if: ${{ inputs.cache == 'true' }}
      uses: actions/cache/restore@v5
      with:
        path: ${{ steps.job.outputs.folder }}/whitewater-out
        key: ${{ steps.job.outputs.this_build }}${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: |
          ${{ steps.job.outputs.this_build }}
          whitewater-${{ steps.job.outputs.name }}-
    - run: bash "$GITHUB_ACTION_PATH/integrations/github/test-adapter.sh" "$ADAPTER" "$MINUTES" "$BUILD" "$KNOWN"
      shell: bash
      working-directory: ${{ steps.job.outputs.folder }}
      env:
        ADAPTER: ${{ inputs.adapter }}
        BUILD: ${{ inputs.build }}
        KNOWN: ${{ inputs.known }}
        MINUTES: ${{ inputs.minutes }}
        WHITEWATER_FAIL_ON: ${{ inputs.fail-on }}
        WHITEWATER_ONE_MORE_FAULT: ${{ inputs.one-more-fault }}
        WHITEWATER_SUITE_EDITION: ${{ inputs.suite-edition }}
        WHITEWATER_RUNS: ${{ inputs.runs }}
        WHITEWATER_SEED: ${{ inputs.seed || github.run_id }}
        WHITEWATER_TESTS: ${{ inputs.tests }}
        WHITEWATER_WAIVE: ${{ inputs.waive }}
    - uses: actions/cache/save@v5
      if: ${{ always() && inputs.cache == 'true' && steps.job.outputs.folder != '' }}
      with:
        path: ${{ steps.job.outputs.folder }}/whitewater-out
        key: ${{ steps.job.outputs.this_build }}${{ github.run_id }}-${{ github.run_attempt }}
    - uses: actions/upload-artifact@v7
      if: ${{ always() && steps.job.outputs.folder != '' }}
      with:
        name: whitewater-scenarios-${{ steps.job.outputs.name }}
        path: ${{ steps.job.outputs.folder }}/whitewater-out
        if-no-files-found: ignore
        overwrite: true
    - uses: actions/upload-artifact@v7
      if: ${{ always() && steps.job.outputs.folder != '' }}
      with:
        name: whitewater-pages-${{ steps.job.outputs.name }}
        path: ${{ steps.job.outputs.folder }}/whitewater-pages
        if-no-files-found: ignore
        overwrite: true
