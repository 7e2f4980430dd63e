#!/usr/bin/env bash
# Unpacks Debian 13's HAProxy with its libraries into the user's cache, and prints the path of a script that runs it.
set -euo pipefail
target=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/debian13-haproxy

if [ ! -x "$target/haproxy" ]; then
    rm -rf "$target"
    mkdir -p "$target"
    mmdebstrap --quiet --variant=extract --include=haproxy trixie "$target" >&2
    libraries=$target/usr/lib/$(uname -m)-linux-gnu
    loader=("$libraries"/ld-linux-*.so.*)
    # HAProxy's master executes its own name again at each reload.
    cat >"$target/haproxy" <<END
#!/bin/sh
exec '${loader[0]}' --argv0 "\$0" --library-path '$libraries' '$target/usr/sbin/haproxy' "\$@"
END
    chmod 755 "$target/haproxy"
fi
echo "$target/haproxy"
