# Runs a script of .ci as root on Debian, with all that the full tests need.
name: On Debian

on:
  workflow_call:
    inputs:
      command:
        type: string
        required: true
      minutes:
        type: number
        required: true

permissions:
  contents: read

jobs:
  debian:
    runs-on: ubuntu-latest
    timeout-minutes: ${{ inputs.minutes }}
    container:
      image: debian:12
      # Tests make namespaces and mounts, trace system calls, and wait for orphans to end.
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      - name: Install Git
        env:
          DEBIAN_FRONTEND: noninteractive
        run: |
          apt-get update -qq
          apt-get install -y -qq ca-certificates curl git procps unzip
          # The workspace belongs to the runner's user.
          git config --system safe.directory '*'
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-java@d1374f8ac74474200d16ef8ecee22c7ae7a51880 # v6.3.0
        with:
          distribution: temurin
          java-version: 25
      - name: Put the wrapper's Maven on the path
        run: |
          ./mvnw --version | sed -n 's|^Maven home: \(.*\)|\1/bin|p' >>"$GITHUB_PATH"
      - uses: mamba-org/setup-micromamba@f457c30a868e4760d3a6fcea5f25dc655b8edf39 # v3.2.1
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
          post-cleanup: none
      - run: .ci/missing --install
      - name: ${{ inputs.command }}
        env:
          COMMAND: ${{ inputs.command }}
        run: sh -c "$COMMAND"
