# shellcheck shell=bash disable=SC2154
serve() {
    echo '{version: 0.1, http: {addr: "127.0.0.1:8001"}, storage: {filesystem: {rootdirectory: /run/images}}}' \
        >registry.yml
    docker-registry serve registry.yml
}

use() {
    # Root's cache of known layers is there.
    mount -t tmpfs tmpfs /var/lib
    tar -czf layer.tar.gz payload
    skopeo copy tarball:layer.tar.gz "docker://$host/team/app:1"
    skopeo copy "docker://$host/team/app:1" dir:pulled
    cmp "pulled/$(sha256sum layer.tar.gz | cut -d' ' -f1)" layer.tar.gz
}
