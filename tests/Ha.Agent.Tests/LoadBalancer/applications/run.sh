#!/bin/bash
# run.sh APPLICATION serve|use : runs that function of APPLICATION.sh, in the namespaces of RealApplicationTests.
# 'serve' listens on 127.0.0.1:8001, and 'use' is a client of $site. A failure prints the ends of their logs.
# shellcheck disable=SC1090,SC2034
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
programs=$here/../../../../artifacts/applications/bin
host=server.test site=https://server.test password=correct-horse-battery

# web CURL_ARGUMENT... : as a browser, with cookies and redirects.
web() { curl -sSL --fail-with-body --cookie /run/cookies --cookie-jar /run/cookies "$@"; }

# status CURL_ARGUMENT...
status() { curl -sS --cookie /run/cookies --output /dev/null --write-out '%{http_code}' "$@"; }

# await COMMAND... : repeats it for up to a minute.
await() {
    for _ in {1..300}; do "$@" && return || sleep 0.2; done
    return 1
}

# apache MODULE... : serves /run/www with the further directives on its input.
apache() {
    local module
    for module in mpm_prefork authz_core dir "$@"; do
        echo "LoadModule ${module}_module /usr/lib/apache2/modules/mod_$module.so"
    done >apache.conf
    printf '%s\n' "ServerName $host:8001" 'Listen 127.0.0.1:8001' 'User www-data' 'Group www-data' \
        'PidFile apache.pid' 'ErrorLog apache.log' 'DocumentRoot /run/www' >>apache.conf
    cat >>apache.conf
    chown -R www-data: www
    # Apache signals its whole process group when it stops.
    setsid --wait apache2 -d /run -f apache.conf -DFOREGROUND
}

cd /run
unset "${!GIT_@}" "${!AWS_@}" {http,https,all}_proxy {HTTP,HTTPS,ALL}_PROXY CURL_CA_BUNDLE REQUESTS_CA_BUNDLE
export HOME=/run SSL_CERT_FILE=/etc/ssl/certs/ca-certificates.crt PATH=/usr/sbin:/usr/bin:/sbin:/bin
. "$here/$1.sh"
exec 3>&2 >"$2.log" 2>&1
trap 'tail -n 30 ./*.log | cut -c1-300 >&3; jobs -p | xargs -r kill' EXIT
# Larger than two parts of S3, and than the size from which Git sends chunks.
if [ "$2" = use ]; then head -c 12M /dev/urandom >payload; fi
set -x
"$2"
