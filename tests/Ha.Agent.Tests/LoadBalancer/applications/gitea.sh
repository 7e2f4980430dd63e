# shellcheck shell=bash disable=SC2154
serve() {
    local gitea=(setpriv --reuid=nobody --regid=nogroup --clear-groups env HOME=/run/gitea USER=nobody
        /run/gitea/gitea --work-path /run/gitea --config /run/gitea/app.ini)
    mkdir gitea
    cp "$programs/gitea" gitea
    printf '%s\n' '[server]' 'HTTP_ADDR = 127.0.0.1' 'HTTP_PORT = 8001' "ROOT_URL = $site/" 'DISABLE_SSH = true' \
        '[database]' 'DB_TYPE = sqlite3' '[security]' 'INSTALL_LOCK = true' >gitea/app.ini
    chown -R nobody: gitea
    "${gitea[@]}" migrate
    "${gitea[@]}" admin user create --username anna --password "$password" --email anna@example.com \
        --must-change-password=false
    "${gitea[@]}" web
}

use() {
    local remote=https://anna:$password@$host/anna/notes.git
    web -u "anna:$password" "$site/api/v1/user/repos" --json '{"name": "notes", "private": true, "auto_init": true}'
    git clone "$remote" first
    cp payload first
    git -C first add payload
    git -C first -c user.name=Anna -c user.email=anna@example.com commit -m 'Add a file'
    git -C first push
    git clone "$remote" second
    cmp second/payload payload
}
