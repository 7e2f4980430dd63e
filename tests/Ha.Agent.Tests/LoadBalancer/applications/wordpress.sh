# shellcheck shell=bash disable=SC2154
serve() {
    mariadb-install-db --no-defaults --datadir=/run/db --skip-test-db --innodb-log-file-size=4M
    mariadbd --no-defaults --user=root --datadir=/run/db --socket=/run/db.sock --innodb-log-file-size=4M \
        --bind-address=127.0.0.1 --skip-name-resolve &
    await mariadb --no-defaults --socket=/run/db.sock \
        -e "CREATE DATABASE wordpress; GRANT ALL ON wordpress.* TO wordpress IDENTIFIED BY '$password'"
    cp -rL /usr/share/wordpress www
    # Debian's wp-config.php reads this file, and heeds X-Forwarded-Proto.
    mount -t tmpfs tmpfs /etc/wordpress
    echo "<?php define('DB_HOST', '127.0.0.1'); define('DB_PASSWORD', '$password'); define('DISABLE_WP_CRON', true);
        define('WP_CONTENT_DIR', '/run/www/wp-content'); define('WP_HTTP_BLOCK_EXTERNAL', true);" \
        >/etc/wordpress/config-default.php
    apache <<END
$(cat /etc/apache2/mods-available/php*.load)
DirectoryIndex index.php
<FilesMatch \.php$>
SetHandler application/x-httpd-php
</FilesMatch>
END
}

use() {
    local nonce file page
    web "$site/wp-admin/install.php?step=2" -d "weblog_title=Blog&user_name=anna&admin_email=anna@example.com" \
        -d "admin_password=$password&admin_password2=$password" -o installed.html
    web "$site/wp-login.php" -d "log=anna&pwd=$password" -o dashboard.html
    [ "$(web "$site/wp-admin" -o dashboard.html -w '%{url_effective}')" = "$site/wp-admin/" ]
    nonce="X-WP-Nonce: $(web "$site/wp-admin/admin-ajax.php?action=rest-nonce")"
    base64 <(head -c 1M payload) >notes.txt
    file=$(web -H "$nonce" "$site/?rest_route=/wp/v2/media" -F file=@notes.txt | jq -r .source_url)
    page=$(web -H "$nonce" "$site/?rest_route=/wp/v2/posts" -d status=publish -d title=News \
        --data-urlencode "content=<a href=\"$file\">Notes</a>" | jq -r .link)
    rm cookies
    [[ $page == "$site"/* && $file == "$site"/* ]]
    web "$page" | grep -F "$file"
    web "$file" | cmp - notes.txt
}
