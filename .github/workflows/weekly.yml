name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  legs:
    runs-on: ubuntu-latest
    timeout-minutes: 5
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(.ci/legs | jq --raw-input --null-input --compact-output '[inputs]')" >>"$GITHUB_OUTPUT"

  leg:
    needs: legs
    strategy:
      fail-fast: false
      matrix:
        name: ${{ fromJSON(needs.legs.outputs.names) }}
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/run ${{ matrix.name }}
      minutes: 60
