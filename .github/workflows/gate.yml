name: Gate

on:
  push:
    branches: ["**"]
  # The release workflow runs the gate for tags.
  workflow_call:

permissions:
  contents: read

jobs:
  gate:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with:
          # Upgrade tests build earlier releases from the history.
          fetch-depth: 0
          persist-credentials: false
      - run: .ci/container .ci/run
