#!/usr/bin/env bash
# Installs Debian 13 into the user's cache, and prints that directory. The script 'haproxy' in it runs its HAProxy here.
set -euo pipefail
target=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/debian13

if [ ! -x "$target/haproxy" ] || [ ! -x "$target/usr/sbin/ufw" ]; then
    rm -rf "$target"
    mkdir -p "$target"
    mmdebstrap --quiet --variant=minbase --include=bird2,ca-certificates,curl,dbus,haproxy,iproute2,iputils-ping,lego \
        --include=netbase,nftables,openssl,procps,python3,python3-apt,systemd,systemd-sysv,ufw trixie "$target" >&2
    libraries=$target/usr/lib/$(uname -m)-linux-gnu
    loader=("$libraries"/ld-linux-*.so.*)
    # HAProxy's master executes its own name again at each reload.
    cat >"$target/haproxy" <<END
#!/bin/sh
exec '${loader[0]}' --argv0 "\$0" --library-path '$libraries' '$target/usr/sbin/haproxy' "\$@"
END
    chmod 755 "$target/haproxy"
fi
echo "$target"
