# shellcheck shell=bash
# Sourced by the parts of scripts/image.
# shellcheck source=scripts/lib/common.sh
source "$(dirname "${BASH_SOURCE[0]}")/../lib/common.sh"

# The two ends of the private link between the test and its containers.
export OUTER_ADDRESS=192.0.2.1 INNER_ADDRESS=192.0.2.2

buildah() {
    command buildah --storage-driver vfs --root "$IMAGE_STORE/root" --runroot "$IMAGE_STORE/run" "$@"
}

# block TEXT: prints the code block of the manual's section that contains the text.
block() {
    sed -n '/^## Container image/,/^## /p' "$root/docs/start/install.md" | awk -v text="$1" '
        /^```$/ && index(code, text) { printf "%s", code; found++ }
        { code = /^```/ ? "" : code $0 "\n" }
        END { exit found != 1 }' || die "install.md must have exactly one container block with '$1'"
}
