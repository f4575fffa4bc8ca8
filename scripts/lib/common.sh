# shellcheck shell=bash
# Sourced by the scripts that are written in bash: folders, messages, builds.
# The caller has `set -euo pipefail` on.

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)

die() {
    echo "${0##*/}: $*" >&2
    exit 1
}

# build PRESET [TARGET...]: compiles what has changed. Quiet; the log is shown when it fails.
build() {
    local preset=$1 log="$root/build/log/build-$1.log"
    shift
    mkdir -p "$root/build/log"
    (
        cd "$root"
        # An optional library or a JDK may have been installed since the last configuration.
        if [ ! -f "build/$preset/build.ninja" ] ||
            grep -qE '^MODULE_.*_FOUND:INTERNAL=$|JAVAC-NOTFOUND' "build/$preset/CMakeCache.txt"; then
            cmake --preset "$preset" || exit
        fi
        cmake --build --preset "$preset" ${1:+--target "$@"}
    ) >"$log" 2>&1 || {
        cat "$log" >&2
        die "the $preset build failed; its output is above and in $log"
    }
}

# Prints a tar archive of the checkout, without the files that git ignores.
pack_checkout() {
    git -C "$root" ls-files -zco --exclude-standard |
        tar -C "$root" --null --files-from=- --ignore-failed-read --owner=0 --group=0 -cf -
}

# Prints the configured apt sources of Debian 12. Without any, mmdebstrap uses its default mirror.
debian12_sources() {
    # shellcheck disable=SC2016 # apt expands these fields
    apt-get indextargets --format 'deb $(REPO_URI) $(CODENAME) main' \
        'Origin: Debian' 'Component: main' | grep ' bookworm' | sort -u
}
