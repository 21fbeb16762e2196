name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  gate:
    uses: ./.github/workflows/gate.yml

  package:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - run: .ci/container .ci/run long-package
      - uses: actions/upload-artifact@v6
        with:
          name: packages
          path: .build/packages
          include-hidden-files: true
          if-no-files-found: error
          retention-days: 7

  # Only this job can write to the repository. It runs neither the build nor the binary.
  draft:
    needs: [gate, package]
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: packages
          path: packages
      - run: .ci/draft-release "$GITHUB_REF_NAME" packages
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
