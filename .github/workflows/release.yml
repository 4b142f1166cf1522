# Builds the portable packages, and runs their self-test on real machines. It publishes nothing.
name: release
on: workflow_dispatch
permissions: {contents: read}
jobs:
  package:
    runs-on: ubuntu-24.04
    container: debian:12
    steps:
      - run: apt-get update && apt-get install -y ca-certificates git
      - uses: actions/checkout@v4
      - uses: mamba-org/setup-micromamba@v2
      - run: ./dev package --target all
      - uses: actions/upload-artifact@v4
        with: {name: packages, path: build/portable}
  self-test:
    needs: package
    strategy:
      fail-fast: false
      matrix:
        include:
          - {system: ubuntu-22.04, target: linux-x86_64}
          - {system: ubuntu-24.04-arm, target: linux-aarch64}
          - {system: macos-15, target: macos-arm64}
          - {system: windows-2022, target: windows-x86_64}
    runs-on: ${{ matrix.system }}
    defaults: {run: {shell: bash}}
    steps:
      - uses: actions/download-artifact@v4
        with: {name: packages}
      - if: runner.os == 'Windows'
        run: unzip -q brokerscope-*-${{ matrix.target }}.zip
      - if: runner.os != 'Windows'
        run: tar -xf brokerscope-*-${{ matrix.target }}.tar.gz
      - run: brokerscope-*/bin/brokerscope* self-test --all
      - if: runner.os == 'Linux'
        run: |
          docker load -i brokerscope-*-${{ matrix.target }}.oci.tar
          docker run --rm "$(brokerscope-*/bin/brokerscope --version | tr ' ' :)" serve --for 1s
          docker compose -f brokerscope-*/share/brokerscope/docs/examples/compose.yaml up --wait
