# Checks traces or logs on a Linux runner with Python 3.9 or later. The step fails unless the check exits with status 0.
# It has not yet run on GitHub. The upload runs on Node 24, so a self-hosted runner needs version 2.327.1 or later.
# Put it after the step that runs your tests. OWNER and COMMIT are the owner and the version of your copy of this repository:
#
#   - uses: OWNER/raft-trace@COMMIT
#     if: ${{ !cancelled() }}
#     with:
#       path: traces/*.ndjson
#       options: --each --fail-on step
#       wheel: tools/raft_trace-*.whl
#
# The summary and the viewers quote your logs, so consider --redact in a public repository.
name: raft-trace
description: Check traces or server logs of Raft, write the report to the job's summary, and keep the viewer as an artifact.
branding:
  icon: check-circle
  color: blue

inputs:
  path:
    description: Folders, files or bundles, one on each line. Patterns such as runs/* are expanded. They form one trace, unless the options have --each.
    required: true
  options:
    description: Options of 'raft-trace check', such as --each, --fail-on step or --redact.
    default: ''
  wheel:
    description: A wheel of raft-trace to install, as a file, a pattern, a folder of wheels or a URL.
    default: ''
  program:
    description: An installed raft-trace. Without this and 'wheel', the action uses the one on the PATH or builds its own source, which needs Swift.
    default: ''
  artifact:
    description: The name of the artifact, which must be unique in the workflow's run, also among the jobs of a matrix. If it is empty, nothing is uploaded.
    default: raft-trace

outputs:
  status:
    description: The exit status of the check. It is 0 without a violation, 1 with one, and 2 if the check is inconclusive.
    value: ${{ steps.check.outputs.status }}
  folder:
    description: The folder with report.md and the viewers.
    value: ${{ steps.check.outputs.folder }}

runs:
  using: composite
  steps:
    - id: check
      shell: bash
      run: python3 "$GITHUB_ACTION_PATH/Packaging/Action/check.py"
      env:
        INPUT_PATH: ${{ inputs.path }}
        INPUT_OPTIONS: ${{ inputs.options }}
        INPUT_WHEEL: ${{ inputs.wheel }}
        INPUT_PROGRAM: ${{ inputs.program }}
    - if: ${{ !cancelled() && inputs.artifact != '' && steps.check.outputs.folder != '' }}
      uses: actions/upload-artifact@v7
      with:
        name: ${{ inputs.artifact }}
        path: ${{ steps.check.outputs.folder }}
