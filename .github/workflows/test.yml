# Runs .ci/run for each change, and the parts of the release check for a tag or on request.
name: test

on:
  push:
    branches: [main]
    tags: ["*"]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    name: ${{ matrix.part == 'ci' && '.ci/run' || format('--full --part {0}', matrix.part) }}
    runs-on: ubuntu-latest
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        part: >-
          ${{ fromJSON((github.ref_type == 'tag' || github.event_name == 'workflow_dispatch')
          && '["1/6", "2/6", "3/6", "4/6", "5/6", "6/6"]' || '["ci"]') }}
    container:
      image: debian:12
      # The tests of the packages and the image create Debian roots, which needs mounts. Stopped
      # servers need a first process that reaps them.
      options: --privileged --init --tmpfs /dev/shm:exec,size=12g
    steps:
      # Without git, the checkout would have no history, from which the last release is built.
      - name: Install git
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v4
        with:
          fetch-depth: 0
          persist-credentials: false
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - name: Run the tests of each change
        if: matrix.part == 'ci'
        run: .ci/run
      - name: Run one part of the release check
        if: matrix.part != 'ci'
        env:
          PART: ${{ matrix.part }}
        run: scripts/test --full --part "$PART"
      - name: Keep the logs
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: logs-${{ strategy.job-index }}
          path: build/log
