name: Faultline
description: Runs scenarios or a fuzzing campaign, keeps its regression corpus between runs, and uploads the reports.

inputs:
  command:
    description: "`fuzz` for a campaign, or `run` to run each scenario as it is written."
    default: fuzz
  scenarios:
    description: Scenario files, patterns such as tests/*.yaml, or names of library scenarios, one on each line. `run` also takes folders.
  classpath:
    description: Jars and folders with your protocols or programs, one on each line. DIR/* stands for all jars in DIR.
  options:
    description: Further options of the command, except --out and --junit-xml. Quotes keep spaces, and nothing is expanded.
  name:
    description: Names the regression corpus, the artifact and the output folder NAME-out. Each use in a repository needs its own.
    default: faultline
  archive:
    description: The path or URL of an archive of Faultline. The default is the release of this action's own version and repository.
  sha256:
    description: The SHA-256 checksum of the archive. A URL needs it. The default for a release is in that release's SHA256SUMS.

outputs:
  exit-code:
    description: The exit code of the command.
    value: ${{ steps.faultline.outputs.exit-code }}
  junit-xml:
    description: The path of the JUnit XML report.
    value: ${{ steps.faultline.outputs.junit-xml }}

runs:
  using: composite
  steps:
    - name: Install Faultline
      id: install
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.github/action/install"'
      env:
        INPUT_ARCHIVE: ${{ inputs.archive }}
        INPUT_SHA256: ${{ inputs.sha256 }}
        # In a composite action, this context has a value only under `env`.
        ACTION_REPOSITORY: ${{ github.action_repository }}

    # A cache entry cannot be changed, so each attempt saves a new one, and the prefix finds the newest.
    - name: Restore the regression corpus
      if: inputs.command == 'fuzz'
      uses: actions/cache/restore@v6
      with:
        path: ${{ inputs.name }}-out
        key: corpus/${{ inputs.name }}/${{ github.run_id }}-${{ github.run_attempt }}
        restore-keys: corpus/${{ inputs.name }}/

    - name: Run Faultline
      id: faultline
      shell: bash
      run: '"$GITHUB_ACTION_PATH/.github/action/execute"'
      env:
        INSTALLATION: ${{ steps.install.outputs.home }}
        INPUT_COMMAND: ${{ inputs.command }}
        INPUT_SCENARIOS: ${{ inputs.scenarios }}
        INPUT_CLASSPATH: ${{ inputs.classpath }}
        INPUT_OPTIONS: ${{ inputs.options }}
        OUT: ${{ inputs.name }}-out

    - name: Save the regression corpus
      if: always() && steps.faultline.outputs.has-corpus == 'true'
      uses: actions/cache/save@v6
      with:
        path: ${{ inputs.name }}-out
        key: corpus/${{ inputs.name }}/${{ github.run_id }}-${{ github.run_attempt }}

    - name: Upload the report
      if: always() && steps.faultline.outputs.started == 'true'
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.name }}-out-${{ github.run_attempt }}
        path: ${{ inputs.name }}-out
        if-no-files-found: ignore
