# shellcheck shell=bash disable=SC2154
serve() {
    mkdir www
    apache dav dav_fs <<<$'DavLockDB /run/www/.locks\n<Directory /run/www>\nDav On\n</Directory>'
}

use() {
    web -X MKCOL "$site/dir/"
    web --upload-file payload "$site/dir/first"
    web -X MOVE -H "Destination: $site/dir/moved%20here" "$site/dir/first"
    web -X COPY -H "Destination: $site/copy/" "$site/dir/"
    [ "$(status "$site/dir/first")" = 404 ]
    web "$site/copy/moved%20here" | cmp - payload
    web -X PROPFIND -H 'Depth: 1' "$site/copy/" | grep -F '/copy/moved%20here'
    [ "$(curl -sS --output /dev/null --write-out '%{redirect_url}' "$site/copy")" = "$site/copy/" ]
}
