# shellcheck shell=bash
# use_conda PACKAGE VERSION: installs a conda-forge package once, and puts it first on PATH.
# Run it in the repository root.
use_conda() {
    local tools=$PWD/.build/tools
    local prefix=$tools/$1-$2
    mkdir -p "$tools"
    # Concurrent runs wait for each other.
    (
        flock 9
        [ ! -e "$prefix/.installed" ] || exit 0
        command -v micromamba >/dev/null ||
            { echo "error: install micromamba, or put $1 $2 on PATH" >&2; exit 1; }
        rm -rf "$prefix"
        micromamba create --quiet --yes --root-prefix "$tools/mamba" --prefix "$prefix" \
            --override-channels --channel conda-forge "$1=$2" >&2 &&
            touch "$prefix/.installed"
    ) 9>"$tools/lock" || return
    PATH=$prefix/bin:$PATH
}
