# shellcheck shell=bash disable=SC2154
serve() {
    echo "anna:{SHA}$(printf %s "$password" | openssl sha1 -binary | base64)" >users
    # It needs a provider, but asks none about the users of this file.
    "$programs/oauth2-proxy" --http-address=127.0.0.1:8001 --reverse-proxy --set-xauthrequest --email-domain='*' \
        --htpasswd-file=users --htpasswd-user-group=staff --cookie-secret=0123456789abcdef --client-id=site \
        --client-secret=unused --provider=oidc --skip-oidc-discovery --oidc-issuer-url=http://localhost \
        --login-url=http://localhost/login --redeem-url=http://localhost/token --oidc-jwks-url=http://localhost/keys
}

use() {
    [ "$(status "$site/staff/page")" = 401 ]
    [ "$(status -H 'Accept: text/html' "$site/staff/page")" = 302 ]
    web -i "$site/oauth2/sign_in" -d "username=anna&password=$password&rd=/staff/page" | grep '^target: /staff/page'
    [ "$(status "$site/") $(status "$site/staff/page") $(status "$site/admins/page")" = '200 200 403' ]
}
