# shellcheck shell=bash
# use_conda PACKAGE VERSION: installs a conda-forge package once, and puts it first on PATH.
# Run it in the repository root.
use_conda() {
    local tools=$PWD/.build/tools
    local prefix=$tools/$1-$2
    if [ ! -e "$prefix/.installed" ]; then
        command -v micromamba >/dev/null ||
            { echo "error: install micromamba, or put $1 $2 on PATH" >&2; return 1; }
        rm -rf "$prefix"
        micromamba create --quiet --yes --root-prefix "$tools/mamba" --prefix "$prefix" \
            --override-channels --channel conda-forge "$1=$2" >&2
        touch "$prefix/.installed"
    fi
    PATH=$prefix/bin:$PATH
}
