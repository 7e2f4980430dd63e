# Runs the checks that CI leaves out, in parts, and repeats a part only if what it runs has changed. Sourced by test.sh.
# shellcheck shell=bash disable=SC2154

part_limit=60m
# Outside the clone, so that another clone continues the run. PART.attempts has a line for each attempt: the hash of
# the part's inputs, its seed, its seconds, and its passed and failed tests.
records=${XDG_CACHE_HOME:-$HOME/.cache}/ha-appliance/release-run

# A line for each part: its name, the project that it runs, and its arguments for test.sh.
release_parts="core Ha.Core.Tests extended core
policy Ha.Policy.Tests extended policy
simulation Ha.Simulation.Tests extended simulation
seeds Ha.Simulation seeds 500 --from SEED
outage-seeds Ha.Simulation seeds 2000 --profile outages --from SEED
record-seeds Ha.Simulation seeds 2000 --profile records --from SEED
guarantee-seeds Ha.Simulation seeds 2000 --profile guarantees --from SEED
lease-seeds Ha.Simulation seeds 2000 --profile leases --from SEED
witness-seeds Ha.Simulation seeds 500 --profile witness --from SEED
reach-seeds Ha.Simulation seeds 756 --profile reach --from SEED
api Ha.Api.Tests extended api
web Ha.Web.Tests extended web
agent Ha.Agent.Tests extended agent
merges Ha.Agent.Tests merges 1000 --from SEED
model Ha.Agent.Tests model 100 --from SEED
leaks Ha.Agent.Tests leaks 200 --from SEED
runtime Ha.Agent.Tests runtime 24 --from SEED
end-to-end-1 Ha.EndToEnd.Tests extended end-to-end 1/2
end-to-end-2 Ha.EndToEnd.Tests extended end-to-end 2/2
keepalived Ha.EndToEnd.Tests keepalived 16 --from SEED
faults Ha.Lab faults --minutes 2 --seed SEED
guarantees Ha.Lab faults --guarantees all --minutes 3 --seed SEED
packages-1 Ha.Packages.Tests extended packages 1/3
packages-2 Ha.Packages.Tests extended packages 2/3
packages-3 Ha.Packages.Tests extended packages 3/3
reachability Ha.Packages.Tests reachability 12 --from SEED
debian13 Ha.Packages.Tests debian13
machines-1 Ha.Machines.Tests extended machines 1/2
machines-2 Ha.Machines.Tests extended machines 2/2
oldest-sdk - oldest-sdk"

# included_by PROJECT_FOLDER : that folder, and what its project file takes from outside it, transitively.
included_by() {
    local path
    echo "$1"
    grep -ho 'Include="\.\./[^"]*' "$1"/*.csproj | cut -d'"' -f2 | tr ';' '\n' | while read -r path; do
        path=$(realpath -m --relative-to=. "$1/$path")
        if [[ "$path" == *.csproj ]]; then included_by "$(dirname "$path")"; else echo "$path"; fi
    done
}

# inputs_of PROJECT : pathspecs of the files that its tests run. The manual is never among them: CI checks it.
inputs_of() {
    local included=.
    if [ "$1" != - ]; then included=$(included_by "tests/$1"); fi
    printf '%s\n' "$included" 'Directory.*' global.json test.sh ':(glob)tests/*' tests/oidc-provider \
        packaging/prepare.sh ':!tests/release.sh' ':!docs' ':!*.md'
    # Real clusters run every program, and install the package.
    case "$1" in Ha.Lab | Ha.EndToEnd.Tests | Ha.Packages.Tests | Ha.Machines.Tests)
        printf '%s\n' 'Ha.*' tests/Ha.Simulation packaging package.sh run.sh docker compose.yaml
        ;;
    esac
}

# hash_of PROJECT : identifies its inputs; empty while they have uncommitted changes.
hash_of() {
    local inputs
    mapfile -t inputs < <(inputs_of "$1")
    [ -z "$(git status --porcelain -- "${inputs[@]}")" ] || return 0
    git ls-files --stage -- "${inputs[@]}" | git hash-object --stdin | cut -c1-12
}

# attempts_of PART [HASH] : its attempts, or those with these inputs, the oldest first.
attempts_of() {
    grep -s "^${2:-[0-9a-f]*} " "$records/$1.attempts" || true
}

# seed_for PART : a new one. A part that failed keeps its seed, so that the failure cannot vanish by chance.
seed_for() {
    attempts_of "$1" | tail -n 1 | awk -v new=$((SRANDOM % 1000000000 + 1)) '$5 > 0 { new = $2 } END { print new }'
}

# run_part PART PROJECT ARGUMENT... : an interrupted attempt leaves no result.
run_part() {
    local part=$1 project=$2 arguments=("${@:3}") log=$records/$1-$EPOCHSECONDS.log began=$SECONDS code=0 ok=0 bad=1
    local hash seed
    hash=$(hash_of "$project") seed=$(seed_for "$part")
    if [ -z "$hash" ]; then
        echo "$0: $part was not run, because files that it runs have uncommitted changes; commit or stash them" >&2
        exit 1
    fi
    arguments=("${arguments[@]/#SEED/$seed}")
    echo "$part: running HA_PROPERTY_FROM=$seed ./test.sh ${arguments[*]} >$log"
    HA_PROPERTY_FROM=$seed HA_PROPERTY_TIMES=${HA_PROPERTY_TIMES:-5} \
        timeout --kill-after=1m "$part_limit" ./test.sh "${arguments[@]}" </dev/null >"$log" 2>&1 &
    # timeout has its own process group, which Ctrl+C does not reach.
    trap 'kill $!; wait; exit 130' INT TERM
    wait $! || code=$?
    trap - INT TERM
    if [ "$(hash_of "$project")" != "$hash" ]; then
        echo "$0: the result of $part is discarded, because its code changed while it ran; run it again" >&2
        exit 1
    fi
    if [[ "$(tail -n 1 "$log")" =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
        ok=${BASH_REMATCH[1]} bad=${BASH_REMATCH[2]}
    fi
    if ((bad == 0 && (code != 0 || ok == 0))); then bad=1; fi
    if ((code == 124)); then echo "The part has exceeded $part_limit." >>"$log"; fi
    if ((bad > 0)); then tail -n 40 "$log"; fi
    echo "$hash $seed $((SECONDS - began)) $ok $bad" >>"$records/$part.attempts"
}

# read_part PART PROJECT : sets the caller's $state, $seed, $seconds, $ok and $bad from the attempts with the present
# inputs. A part that has not run counts as one failure.
read_part() {
    local hash attempts
    hash=$(hash_of "$2")
    attempts=$(attempts_of "$1" "${hash:-uncommitted}")
    state="not run" seed=SEED seconds=0 ok=0 bad=1
    [ -n "$attempts" ] || return 0
    read -r _ seed seconds ok bad < <(tail -n 1 <<<"$attempts")
    if ((bad > 0)); then state=FAILED
    elif grep -qv ' 0$' <<<"$attempts"; then state=flaky
    else state=passed; fi
}

summarize_release() {
    local part project arguments state seed seconds ok bad passed=0 failed=0 total=0
    while read -r part project arguments; do
        read_part "$part" "$project"
        passed=$((passed + ok)) failed=$((failed + bad)) total=$((total + seconds))
        printf '%-16s %-7s %5d s %6d ok %4d bad  HA_PROPERTY_FROM=%s ./test.sh %s\n' "$part" "$state" \
            "$seconds" "$ok" "$bad" "$seed" "${arguments/SEED/$seed}"
    done <<<"$release_parts"
    printf '%-24s %5d s\n' total "$total"
    echo "$passed passed, $failed failed"
    ((failed == 0))
}

# run_release [--summary | --next | PART...]
run_release() {
    local part project names words due=() state seed seconds ok bad
    names=$(cut -d' ' -f1 <<<"$release_parts" | paste -sd' ')
    case "$*" in
    --summary) ;;
    --next | "")
        while read -r part project _; do
            read_part "$part" "$project"
            if [ "$state" = "not run" ] || [ "$state $*" = "FAILED " ]; then due+=("$part"); fi
        done <<<"$release_parts"
        if [ "$*" = --next ]; then due=("${due[@]:0:1}"); fi
        ;;
    *) due=("$@") ;;
    esac
    for part in "${due[@]}"; do
        if [[ " $names " != *" $part "* ]]; then
            echo "$0: '$part' is not a part of the release run; the parts are: $names" >&2
            exit 2
        fi
    done
    mkdir -p "$records"
    for part in "${due[@]}"; do
        read -ra words < <(grep "^$part " <<<"$release_parts")
        run_part "${words[@]}"
    done
    summarize_release
}
