name: Check a reading list
description: Finds retracted papers, dead links, wrong years and gaps in a reading list, and comments on a pull request with what it changes
author: Stemma
inputs:
  list:
    description: The reading list, from the root of the repository
    default: README.md
  only:
    description: "Kinds of findings, with spaces between: retracted published dead-link moved-link repeated other-paper wrong-year misspelt-title unresolved missing. All unless given"
    default: ""
  fail:
    description: Whether the job fails on a finding, and when no host answered
    default: "false"
  mailto:
    description: Your mail address, for metadata services that answer faster to people they can reach
    default: ""
  openalex-key:
    description: Your OpenAlex key, from a secret. Without one, all jobs on the runner's IP address share one daily budget
    default: ""
  s2-key:
    description: Your Semantic Scholar key, from a secret
    default: ""
  crossref-key:
    description: Your Crossref Metadata Plus key, from a secret
    default: ""
  token:
    description: Writes the comment; needs `pull-requests:write`
    default: ${{ github.token }}
outputs:
  findings:
    description: How many there are; in a pull request, how many it adds
    value: ${{ steps.check.outputs.findings }}
  complete:
    description: Whether every host answered, as true or false
    value: ${{ steps.check.outputs.complete }}
runs:
  using: composite
  steps:
    - uses: actions/setup-node@v7
      with:
        node-version: 24
    - name: Install Stemma
      shell: bash
      working-directory: ${{ github.action_path }}/../../..
      run: npm ci --no-audit --no-fund
    # Answers of metadata services are kept for a month, so that a run asks for what is new.
    - uses: actions/cache@v6
      with:
        path: ${{ runner.temp }}/stemma/cache
        key: stemma-${{ github.run_id }}
        restore-keys: stemma-
    - name: Check the list
      id: check
      shell: bash
      run: node "$GITHUB_ACTION_PATH/check-list.mjs"
      env:
        LIST: ${{ inputs.list }}
        ONLY: ${{ inputs.only }}
        FAIL: ${{ inputs.fail }}
        GITHUB_TOKEN: ${{ inputs.token }}
        STEMMA_MAILTO: ${{ inputs.mailto }}
        STEMMA_OPENALEX_KEY: ${{ inputs.openalex-key || env.STEMMA_OPENALEX_KEY }}
        STEMMA_S2_KEY: ${{ inputs.s2-key || env.STEMMA_S2_KEY }}
        STEMMA_CROSSREF_KEY: ${{ inputs.crossref-key || env.STEMMA_CROSSREF_KEY }}
        STEMMA_HOME: ${{ runner.temp }}/stemma
