# Installs and builds what run.sh, test.sh, bench.sh and package.sh need. Sourced, not run.
# The script that sources it sets $root to the repository root.
# shellcheck shell=bash disable=SC2154,SC2034

# What every cluster of the lab needs.
lab_packages=(haproxy iproute2 iputils-arping iputils-ping nftables procps util-linux)
# What its systemd hosts need too. They reach no mirror, so this includes all that the package recommends.
read -ra server_packages <<<"ca-certificates curl nftables systemd $(sed -n 's/,//g; s/^Recommends://p' \
    "$root/packaging/debian/control")"
# The number of builds of each program that the user's cache keeps.
cached_programs=4

need_root() {
    if [ "$(id -u)" -ne 0 ]; then
        echo "$0: must be run as root, to install packages and create namespaces, addresses and mounts" >&2
        echo "$0: repeat it as: sudo env PATH=\"\$PATH\" $0 ..." >&2
        exit 2
    fi
}

need_dotnet() {
    if ! command -v dotnet >/dev/null; then
        echo "$0: dotnet was not found in PATH; install the .NET 11 SDK and retry" >&2
        exit 2
    fi
    export DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 MSBUILDDISABLENODEREUSE=1
}

need_node() {
    if ! command -v npm >/dev/null; then
        echo "$0: npm was not found in PATH; install Node.js 26 and retry" >&2
        exit 2
    fi
}

# elapsed : minutes and seconds since the script started.
elapsed() {
    printf '%d:%02d' $((SECONDS / 60)) $((SECONDS % 60))
}

# step LABEL COMMAND... : runs a long command and shows progress. Its output appears only if it fails.
# With step_log=FILE in front, the output is kept in that file.
step() {
    local label=$1 log=${step_log:-$(mktemp)} code=0 ticker
    shift
    echo "[$(elapsed)] $label"
    show_progress "$label" "$log" &
    ticker=$!
    "$@" >"$log" 2>&1 || code=$?
    kill "$ticker" 2>/dev/null || true
    wait "$ticker" 2>/dev/null || true
    if [ "$code" -ne 0 ]; then
        { grep -E '\berror\b' "$log" | sort -u || tail -n 20 "$log"; } | head -n 40 >&2
        echo "$0: $label failed with exit code $code; the full output is in $log" >&2
    elif [ -z "${step_log:-}" ]; then
        rm -f "$log"
    fi
    return "$code"
}

# show_progress LABEL LOG : a line every 10 seconds, with the project that was compiled last. Ends with the script.
show_progress() {
    local last
    while sleep 10 >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
        last=$(sed -n 's/^ *\([A-Za-z.]*\) -> .*/\1/p' "$2" | tail -n 1)
        echo "[$(elapsed)]   still $1${last:+ ($last is done)}"
    done
}

# need_packages NAME... : installs the Debian packages that are missing; retries once.
need_packages() {
    local missing=() name
    if [ $# -gt 0 ] && ! command -v apt-get >/dev/null; then
        echo "$0: needs Debian's packages, but apt-get was not found; use 'docker compose up' or 'dotnet test'" >&2
        exit 2
    fi
    for name in "$@"; do
        if [ "$(dpkg-query -W -f='${db:Status-Status}' "$name" 2>/dev/null)" != installed ]; then
            missing+=("$name")
        fi
    done
    if [ ${#missing[@]} -eq 0 ]; then
        return
    fi
    need_root
    echo "[$(elapsed)] missing packages: ${missing[*]}"
    step "installing Debian packages" install_packages "${missing[@]}" || exit 1
}

# install_packages NAME... : their daemons are neither started nor enabled.
install_packages() {
    local name commands=$root/artifacts/no-daemons
    mkdir -p "$commands"
    for name in deb-systemd-helper deb-systemd-invoke invoke-rc.d update-rc.d; do
        ln -sf "$root/packaging/no-daemons" "$commands/$name"
    done
    for _ in 1 2; do
        if apt-get update && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
            -o DPkg::Path="$commands:/usr/sbin:/usr/bin:/sbin:/bin" "$@"; then
            return
        fi
    done
    return 1
}

runtime_identifier() {
    case "$(uname -m)" in
    x86_64) echo linux-x64 ;;
    aarch64) echo linux-arm64 ;;
    *)
        echo "$0: unsupported architecture $(uname -m); x86_64 or aarch64 is required" >&2
        exit 2
        ;;
    esac
}

# compile ARGUMENT... : dotnet, with settings under which the C# compiler needs less CPU time.
compile() {
    DOTNET_TieredPGO=0 DOTNET_gcConcurrent=0 DOTNET_GCgen0size=0x8000000 dotnet "$@"
}

# run_tests LIMIT PROJECT FILTER [OPTION...] : tests of the release build. It fails if the filter matches none.
run_tests() (
    timeout --kill-after=30s "$1" dotnet test "$root/artifacts/bin/$2/release/$2.dll" --nologo \
        --settings "$root/tests/all.runsettings" --filter "${@:3}" &
    # timeout has its own process group, which a signal to the caller's does not reach.
    trap 'kill $!; wait' INT TERM
    wait $!
)

# unless_current STAMP SOURCES LABEL COMMAND... : runs a step, unless none of the directories in SOURCES (separated by
# spaces, relative to $root) has changed after its last success.
unless_current() {
    local stamp=$1 sources
    read -ra sources <<<"$2"
    shift 2
    if [ -f "$stamp" ] && [ -z "$(cd "$root" && find "${sources[@]}" Directory.* global.json packaging/prepare.sh \
        -newer "$stamp" -print -quit)" ]; then
        return
    fi
    mkdir -p "$(dirname "$stamp")"
    touch "$stamp.new" # a file that changes during the step is newer than this
    step "$@" || return
    mv "$stamp.new" "$stamp"
}

# sources_of PROJECT... : the directories of these projects, and of all projects that they reference.
sources_of() {
    local project reference
    for project in "$@"; do
        printf '%s ' "$project"
        sed -n 's/.*<ProjectReference Include="\([^"]*\)".*/\1/p' "$root/$project"/*.csproj |
            while read -r reference; do
                sources_of "$(realpath --relative-to="$root" "$root/$project/$(dirname "$reference")")"
            done
    done
}

# publish_programs [OPTION...] : all programs and ha-lab for the JIT compiler, in artifacts/publish.
publish_programs() {
    local files="packaging/systemd packaging/examples"
    unless_current "$root/artifacts/publish/stamp" \
        "$(sources_of Ha.Agent/Witness Ha.Api Ha.Web tests/Ha.Lab tests/Ha.Simulation) $files" \
        "building the programs" compile publish "$root/tests/Ha.Lab/programs.slnf" -c Release -p:Analyze=false "$@"
}

# publish_native NAME... : programs compiled ahead of time, in artifacts/programs: ha-agent and ha-witness as native
# code, the others as ReadyToRun. The packages contain them, and the lab uses those that HA_LAB_NATIVE lists.
publish_native() {
    local name precompiled=(--no-self-contained -p:PublishReadyToRun=true)
    # ha-api and ha-web share the .NET runtime beside their directories.
    local bundled=(-p:AppHostDotNetSearch=AppRelative -p:AppHostRelativeDotNet=../dotnet)
    publish_programs || return
    for name in "$@"; do
        case "$name" in
        ha-agent) need_packages gcc zlib1g-dev && publish_one Ha.Agent "$name" ;;
        ha-witness) need_packages gcc zlib1g-dev && publish_one Ha.Agent/Witness "$name" ;;
        ha-api) publish_one Ha.Api "$name" "${precompiled[@]}" "${bundled[@]}" ;;
        ha-web) publish_one Ha.Web "$name" "${precompiled[@]}" "${bundled[@]}" ;;
        ha-lab) publish_one tests/Ha.Lab "$name" "${precompiled[@]}" ;;
        esac || return
    done
}

# publish_one PROJECT NAME OPTION... : for this machine's architecture, from the assemblies of publish_programs. That
# takes minutes, so all clones share the last results through the user's cache, under the hash of their inputs.
publish_one() {
    local project=$1 name=$2 target=$root/artifacts/programs/$2 hash
    local cache=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/programs/$name
    shift 2
    hash=$(hash_inputs "$project" "$@") || return
    if [ ! -d "$cache/$hash" ]; then
        rm -rf "$target"
        step "compiling $name ahead of time" compile publish "$root/$project" -c Release -r "$(runtime_identifier)" \
            --no-dependencies -p:BuildProjectReferences=false -p:ReuseCompilation=true \
            -p:ProduceReferenceAssembly=false -o "$target" "$@" || return
        if [ "$hash" != "$(hash_inputs "$project" "$@")" ]; then
            echo "$0: the code of $name changed while it was compiled; run this again" >&2
            return 1
        fi
        mkdir -p "$cache" && cp -r "$target" "$cache/$hash.$$" && mv -T "$cache/$hash.$$" "$cache/$hash" || return
    elif [ "$(cat "$target/../$name.hash" 2>/dev/null)" != "$hash" ] || [ ! -d "$target" ]; then
        rm -rf "$target" && mkdir -p "$target" && cp -r "$cache/$hash/." "$target" || return
    fi
    echo "$hash" >"$target/../$name.hash"
    # The tests reject a program that is older than its code.
    touch "$target"/* "$cache/$hash"
    find "$cache" -mindepth 1 -maxdepth 1 -printf '%T@ %p\n' | sort -rn | sed "1,${cached_programs}d; s/^[^ ]* //" |
        xargs -r -d '\n' rm -rf
}

# hash_inputs PROJECT OPTION... : covers its code, its options, and the compilers and the C library of this machine.
hash_inputs() (
    set -o pipefail
    cd "$root"
    {
        echo "$@" && runtime_identifier && dotnet --version
        dpkg-query -W binutils gcc libc6 2>/dev/null || true
        sources_of "$1" | xargs -I{} -d ' ' find {} -name node_modules -prune -o -type f -print | LC_ALL=C sort -u |
            xargs -d '\n' sha256sum Directory.* global.json packaging/prepare.sh packaging/{systemd,examples}/*
    } | sha256sum | cut -c1-20
)

# use_native_lab : builds all programs ahead of time, makes the lab use them, and sets $lab to its assembly.
use_native_lab() {
    publish_native ha-agent ha-witness ha-api ha-web ha-lab
    export HA_LAB_NATIVE="ha-agent ha-witness ha-api ha-web"
    lab=$root/artifacts/programs/ha-lab/ha-lab.dll
}
