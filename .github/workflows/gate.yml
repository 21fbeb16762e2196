name: Gate

on:
  push:
    branches: [main]
  pull_request:
  # The release workflow runs the gate for tags.
  workflow_call:

permissions:
  contents: read

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      # An earlier commit's build saves compiling the dependencies.
      - uses: actions/cache/restore@v5
        id: cache
        with:
          path: .build/dev
          key: build-${{ hashFiles('.swift-version', '.ci/Dockerfile', 'Tools/packaging/pins.txt') }}-${{ github.sha }}
          restore-keys: build-${{ hashFiles('.swift-version', '.ci/Dockerfile', 'Tools/packaging/pins.txt') }}-
      - if: steps.cache.outputs.cache-hit != 'true'
        run: |
          .ci/container .ci/run build-tests
          sudo chown -R "$USER" .build/dev
      - if: steps.cache.outputs.cache-hit != 'true'
        uses: actions/cache/save@v5
        with:
          path: .build/dev
          key: ${{ steps.cache.outputs.cache-primary-key }}
      # The shards cannot rely on the cache: a fork may be unable to save it, and it can be evicted.
      # An artifact keeps file modes and symbolic links only inside an archive.
      - run: tar --zstd -cf "$RUNNER_TEMP/build.tar.zst" .build/dev
      - uses: actions/upload-artifact@v6
        with:
          name: build
          path: ${{ runner.temp }}/build.tar.zst
          compression-level: 0
          if-no-files-found: error
          overwrite: true
          retention-days: 7

  test:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        shard: [1, 2, 3, 4]
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: build
          path: ${{ runner.temp }}
      - run: tar -xf "$RUNNER_TEMP/build.tar.zst"
      - run: .ci/container .ci/run --skip-build shard ${{ matrix.shard }} ${{ strategy.job-total }}
