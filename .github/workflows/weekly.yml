name: Weekly

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  everything:
    uses: ./.github/workflows/debian.yml
    with:
      command: .ci/run all
      minutes: 350
