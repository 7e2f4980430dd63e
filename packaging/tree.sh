# Builds the file tree that both packages install. Sourced by package.sh.
# shellcheck shell=bash

# fill_tree ROOT TREE : every file that the packages install, relative to /.
fill_tree() {
    local root=$1 tree=$2 programs=$1/artifacts/programs lib=$2/usr/lib/ha-appliance name
    rm -rf "$tree"
    mkdir -p "$lib" "$tree/usr/sbin" "$tree/usr/lib/systemd/system" "$tree/usr/lib/ocf/resource.d/haappliance" \
        "$tree/etc/default" "$tree/etc/logrotate.d"
    install -m 755 "$programs/ha-agent/ha-agent" "$programs/ha-witness/ha-witness" "$lib/"
    for name in ha-api ha-web; do
        cp -r "$programs/$name" "$lib/$name"
        find "$lib/$name" -name '*.pdb' -delete
    done
    copy_runtime "$lib/dotnet"
    find "$lib/ha-api" "$lib/ha-web" -name '*.so' -exec strip --strip-unneeded {} +
    find "$lib" -type f -exec chmod 644 {} +
    chmod 755 "$lib/ha-agent" "$lib/ha-witness" "$lib/ha-api/ha-api" "$lib/ha-web/ha-web"

    # The agent loads it only for 'import --npm'.
    ln -s ha-api/libe_sqlite3.so "$lib/libe_sqlite3.so"
    for name in ha-agent hb_standby hb_takeover cl_status; do
        ln -s ../lib/ha-appliance/ha-agent "$tree/usr/sbin/$name"
    done
    for name in ha-api ha-web; do
        ln -s "../lib/ha-appliance/$name/$name" "$tree/usr/sbin/$name"
    done
    install -m 644 "$root"/packaging/systemd/*.{service,timer} "$tree/usr/lib/systemd/system/"
    install -m 755 "$root"/packaging/ocf/haappliance/* "$tree/usr/lib/ocf/resource.d/haappliance/"
    install -m 644 "$root"/packaging/default/* "$tree/etc/default/"
    install -m 644 "$root"/packaging/logrotate "$tree/etc/logrotate.d/ha-appliance"
    install -D -m 755 -t "$tree/etc/needrestart/restart.d" "$root"/packaging/needrestart/*
    install -D -m 644 "$root/packaging/completion/ha-agent.bash" \
        "$tree/usr/share/bash-completion/completions/ha-agent"
    install -D -m 644 "$root/packaging/completion/_ha-agent" "$tree/usr/share/zsh/vendor-completions/_ha-agent"
    write_manual "$root" "$tree"
    copy_documentation "$root" "$tree/usr/share/doc/ha-appliance"
    find "$tree" -exec touch --no-dereference --date="@$SOURCE_DATE_EPOCH" {} +
}

# copy_runtime TARGET : the local SDK's .NET runtime, without its debugging and tracing components.
copy_runtime() {
    local target=$1 home version name
    home=$(dirname "$(readlink -f "$(command -v dotnet)")")
    version=$(find "$home/shared/Microsoft.AspNetCore.App" -mindepth 1 -maxdepth 1 -name '11.*' -printf '%f\n' |
        sort -V | tail -n 1)
    mkdir -p "$target/host/fxr"
    cp -r "$home/host/fxr/$version" "$target/host/fxr/"
    for name in Microsoft.NETCore.App Microsoft.AspNetCore.App; do
        mkdir -p "$target/shared/$name"
        cp -r "$home/shared/$name/$version" "$target/shared/$name/"
    done
    rm -f "$target/shared/Microsoft.NETCore.App/$version"/{createdump,libcoreclrtraceprovider.so,libmscordbi.so}
    cp "$home/LICENSE.txt" "$home/ThirdPartyNotices.txt" "$target/"
}

# write_manual ROOT TREE : manual pages, from docs/reference/command-line.md, docs/reference/command-reference.md and
# the programs' --help.
write_manual() {
    local root=$1 man=$2/usr/share/man/man8 lib=$2/usr/lib/ha-appliance name
    mkdir -p "$man"
    # The generated reference goes before the exit codes. Headings are one level higher, and upper case at the top.
    {
        sed -e '1d' -e '/^## Exit codes$/,$d' "$root/docs/reference/command-line.md"
        sed -n '/^## /,$p' "$root/docs/reference/command-reference.md"
        echo
        sed -n '/^## Exit codes$/,$p' "$root/docs/reference/command-line.md"
    } | sed -e 's/^## \(.*\)/# \U\1/' -e 's/^### /## /' -e 's/^- /* /' |
        lowdown -s -Tman -M title=HA-AGENT -M section=8 -M source=HaAppliance -M "date=$(commit_day)" |
        sed -e '1s/.*/.\\" Generated from docs\/reference\/command-line.md/' -e 's/\\fC/\\fB/g' >"$man/ha-agent.8"
    for name in ha-api ha-web; do
        {
            printf '.\\" Generated from %s --help\n.TH %s 8 "%s" HaAppliance\n' "$name" "${name^^}" "$(commit_day)"
            printf '.SH NAME\n%s \\- %s of an HaAppliance node\n.SH SYNOPSIS\n.nf\n' "$name" \
                "$([ "$name" = ha-api ] && echo 'REST API' || echo 'dashboard')"
            "$lib/$name/$name" --help | sed -e 's/\\/\\e/g' -e 's/-/\\-/g' -e "s/^\\([.']\\)/\\\\\\&\\1/"
            printf '.fi\n.SH FILES\n.TP\n.B /etc/default/%s\nservice settings\n' "$name"
            printf '.SH SEE ALSO\n.BR ha-agent (8)\n'
        } >"$man/$name.8"
    done
    gzip -9n "$man"/*.8
    for name in hb_standby hb_takeover cl_status; do
        ln -s ha-agent.8.gz "$man/$name.8.gz"
    done
}

commit_day() {
    date --utc --date="@$SOURCE_DATE_EPOCH" +%Y-%m-%d
}

copy_documentation() {
    local root=$1 target=$2
    mkdir -p "$target/examples" "$target/licences" "$target/monitoring"
    cp -r "$root"/docs/{getting-started,concepts,operating,reference,internals} "$root"/docs/*.json "$target/"
    # The rest of the source is not installed, so a link that leaves docs/ becomes plain text.
    sed -i -E 's#\[([^]]*)\]\(\.\./\.\./[^)]*\)#\1#g' "$target"/*/*.md
    sed -E 's#\[([^]]*)\]\(\.\./[^)]*\)#\1#g' "$root/docs/README.md" >"$target/README.md"
    cp "$root"/packaging/examples/* "$target/examples/"
    cp "$root"/packaging/monitoring/* "$target/monitoring/"
    write_licences "$root" "$target/licences"
    find "$target" -type f -exec chmod 644 {} +
}

# write_licences ROOT TARGET : an index of bundled packages with versions and licenses, and the license texts.
write_licences() {
    local root=$1 target=$2 lib=$1/artifacts/packaging/tree/usr/lib/ha-appliance name version
    cp "$root"/packaging/licences/* "$target/"
    cp "$root/LICENSE" "$target/HaAppliance.txt"
    cp "$lib/dotnet/LICENSE.txt" "$target/dotnet-LICENSE.txt"
    cp "$lib/dotnet/ThirdPartyNotices.txt" "$target/dotnet-notices.txt"
    {
        printf 'HaAppliance itself: HaAppliance.txt; .NET: dotnet-LICENSE.txt, dotnet-notices.txt\n'
        printf 'The editor of the dashboard: CodeMirror.txt; its charts: uPlot.txt\n'
        printf 'Bundled third-party packages:\n\n'
        find "$root"/artifacts/programs/ha-{api,web} "$root"/artifacts/publish/Ha.Agent \
            -name '*.deps.json' -exec grep -hB 1 '"type": "package"' {} + |
            sed -n 's/^ *"\(.*\)\/\(.*\)": {/\1 \2/p' | sort -u |
            while read -r name version; do
                printf '%-52s %-10s %s\n' "$name" "$version" "$(licence_of "$name" "$version" "$target")"
            done
    } >"$target/INDEX"
}

# licence_of NAME VERSION TARGET : the license of a NuGet package. A custom license text is copied to TARGET.
licence_of() {
    local folder=${NUGET_PACKAGES:-$HOME/.nuget/packages}/${1,,}/${2,,} text
    text=$(sed -n 's/.*<license type="file">\(.*\)<\/license>.*/\1/p' "$folder/${1,,}.nuspec")
    if [ -n "$text" ]; then
        cp "$folder/$text" "$3/$1.txt"
        echo "$1.txt"
    else
        sed -n 's/.*<license type="expression">\(.*\)<\/license>.*/\1/p' "$folder/${1,,}.nuspec"
    fi
}
