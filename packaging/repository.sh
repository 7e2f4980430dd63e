#!/usr/bin/env bash
# repository.sh DIR [PACKAGE...] : adds Debian packages to the apt repository in DIR, and signs it.
# Without a package, it only checks that it could sign. REPOSITORY_KEY names the key if gpg has several.
set -euo pipefail
folder=$1
shift

fail() {
    echo "package.sh: $*" >&2
    exit 1
}

# Prints the fingerprint of each primary key that can sign, from a listing of gpg.
fingerprints() {
    awk -F : '$1 ~ /^(sec|pub)$/ { signs = $12 ~ /S/ } $1 == "fpr" && signs { print $10; signs = 0 }'
}

key=$(gpg --batch --with-colons --list-secret-keys ${REPOSITORY_KEY:+-- "$REPOSITORY_KEY"} 2>/dev/null |
    fingerprints) || true
[ -n "$key" ] || fail "gpg has no secret key ${REPOSITORY_KEY:+for $REPOSITORY_KEY }that can sign the repository;" \
    "create one with: gpg --quick-generate-key 'HaAppliance packages' ed25519 sign never"
[[ $key != *$'\n'* ]] || fail "gpg has several secret keys; name one in the variable REPOSITORY_KEY"
if [ -f "$folder/ha-appliance.asc" ] &&
    [ "$(gpg --batch --with-colons --show-keys "$folder/ha-appliance.asc" | fingerprints)" != "$key" ]; then
    fail "$folder is signed with another key, which its clients trust; set REPOSITORY_KEY," \
        "or delete ha-appliance.asc there and give the clients the new one"
fi
umask 022
mkdir -p "$folder"
[ $# -gt 0 ] || exit 0

for package in "$@"; do
    published=$folder/${package##*/}
    [ ! -e "$published" ] || cmp -s "$package" "$published" ||
        fail "$published exists with other content, and apt would not upgrade to the same version; raise the version"
done

# The index replaces the published one only when it is signed.
work=$(mktemp -d "$folder/.new.XXXXXX")
trap 'rm -rf "$work"' EXIT
for package in "$@"; do
    [ -e "$folder/${package##*/}" ] && continue
    install -m 644 "$package" "$work/package"
    mv "$work/package" "$folder/${package##*/}"
done
(cd "$folder" && apt-ftparchive packages .) >"$work/Packages"
# apt ignores an index that is older than the one that it has, so its date is not that of the commit.
release=$(env -u SOURCE_DATE_EPOCH apt-ftparchive -o APT::FTPArchive::Release::Origin=HaAppliance \
    -o APT::FTPArchive::Release::Label=HaAppliance release "$work")
gpg --local-user "$key" --digest-algo SHA512 --output "$work/InRelease" --clearsign <<<"$release"
gpg --batch --armor --export "$key" >"$work/ha-appliance.asc"
mv "$work"/{ha-appliance.asc,Packages,InRelease} "$folder/"
echo "$folder is an apt repository with $(grep -c '^Package:' "$folder/Packages") packages, signed by $key"
