# Runs the checks of a release in parts, and keeps their results for the committed files. Sourced by test.sh.
# shellcheck shell=bash disable=SC2154

part_limit=60m
# Carries a run to another machine. Each line has a file of the run, a colon, and a line of that file.
saved_run=.ci/release-run

# plan_release : prints a line for each part: its name, and its arguments for test.sh. The seeds are new each time.
plan_release() {
    local suite count n
    echo "ci ci"
    for suite in core policy simulation api web agent; do echo "$suite extended $suite"; done
    echo "releases releases"
    for suite in end-to-end/3 packages/5 machines/3; do
        count=${suite#*/} suite=${suite%/*}
        for ((n = 1; n <= count; n++)); do echo "$suite-$n extended $suite $n/$count"; done
    done
    echo "debian13 debian13"
    echo "oldest-sdk oldest-sdk"
    echo "faults faults --seed $((SRANDOM % 1000000 + 1))"
    for n in 1 2; do
        echo "guarantees-$n faults --guarantees all --minutes 30 --seed $((SRANDOM % 1000000 + 1))"
    done
    for n in 1 2 3 4; do
        echo "guarantee-seeds-$n seeds 5000 --profile guarantees --from $((SRANDOM % 1000000000 + 1))"
        echo "merges-$n merges 5000 --from $((SRANDOM % 1000000000 + 1))"
    done
    for suite in model leaks; do echo "$suite $suite 2000"; done
    echo "runtime runtime 800"
    echo "keepalived keepalived 200 --from $((SRANDOM % 1000000000 + 1))"
    for n in 1 2; do echo "seeds-$n seeds 2500 --from $((SRANDOM % 1000000000 + 1))"; done
}

short_hash() {
    git hash-object --stdin | cut -c1-12
}

# tested_files [FOLDER...] : the committed files, with their hashes.
tested_files() {
    git ls-tree -r HEAD "$@" | grep -vF "$saved_run"
}

# release_directory : prints where the results are kept. It depends on all files except the test projects, and the
# documents that only CI checks.
release_directory() {
    if [ -n "$(git status --porcelain -- ":!$saved_run")" ]; then
        echo "$0: the results would belong to no commit, because files have changed; commit or stash them" >&2
        return 1
    fi
    # Outside the clone, so that another clone of the same files continues the run.
    printf '%s/ha-appliance/release-runs/' "${XDG_CACHE_HOME:-$HOME/.cache}"
    tested_files | grep -vP '\t(tests/Ha\.|docs/internals/|[A-Z]+\.md$)' | short_hash
}

# test_folders PART : the test project that it runs, and those from which that takes files.
test_folders() {
    local project
    case "$1" in
    ci) echo . && return ;;
    oldest-sdk) echo tests && return ;;
    faults | guarantees-?) project=Ha.Lab ;;
    seeds-? | guarantee-seeds-?) project=Ha.Simulation ;;
    merges-? | model | leaks | runtime) project=${projects[agent]} ;;
    keepalived) project=${projects[end-to-end]} ;;
    releases | debian13) project=${projects[packages]} ;;
    *) project=${projects[${1%-[0-9]}]} ;;
    esac
    echo "tests/$project"
    sed -n 's,.*"\.\./\(Ha\.[^/]*\)/.*,tests/\1,p' "tests/$project/$project.csproj"
}

# attempts_of PART : prints the file whose lines have the seconds, passed and failed tests of each attempt.
# A corrected test thus repeats only the parts that it can affect.
attempts_of() {
    local folders
    mapfile -t folders < <(test_folders "$1")
    echo "$kept/$1-$(tested_files "${folders[@]}" | short_hash).attempts"
}

# has_passed PART : whether its last attempt has.
has_passed() {
    [[ "$(tail -n 1 "$(attempts_of "$1")" 2>/dev/null)" == *" 0" ]]
}

# run_part PART : an interrupted attempt leaves no result.
run_part() {
    local arguments attempts log=$kept/$1-$EPOCHSECONDS.log began=$SECONDS code=0 ok=0 bad=1
    attempts=$(attempts_of "$1")
    read -ra arguments < <(awk -v part="$1" '$1 == part { $1 = ""; print }' "$kept/plan")
    echo "$1: running ./test.sh ${arguments[*]} >$log"
    timeout --kill-after=1m "$part_limit" ./test.sh "${arguments[@]}" </dev/null >"$log" 2>&1 &
    # timeout has its own process group, which Ctrl+C does not reach.
    trap 'kill $!; wait; exit 130' INT TERM
    wait $! || code=$?
    trap - INT TERM
    if [ "$(release_directory)" != "$kept" ] || [ "$(attempts_of "$1")" != "$attempts" ]; then
        echo "$0: the result of $1 is discarded, because the code has changed; run it again" >&2
        exit 1
    fi
    if [[ "$(tail -n 1 "$log")" =~ ^([0-9]+)\ passed,\ ([0-9]+)\ failed$ ]]; then
        ok=${BASH_REMATCH[1]} bad=${BASH_REMATCH[2]}
    fi
    if ((bad == 0 && (code != 0 || ok == 0))); then bad=1; fi
    if ((code == 124)); then echo "The part has exceeded $part_limit." >>"$log"; fi
    if ((bad > 0)); then tail -n 40 "$log"; fi
    echo "$((SECONDS - began)) $ok $bad" >>"$attempts"
}

# A part that has not run counts as one failure.
summarize_release() {
    local part arguments attempts seconds ok bad state passed=0 failed=0
    while read -r part arguments; do
        seconds=0 ok=0 bad=1 state="not run" attempts=$(attempts_of "$part")
        if [ -f "$attempts" ]; then
            read -r seconds ok bad < <(tail -n 1 "$attempts")
            if ((bad > 0)); then state=FAILED
            elif grep -qv ' 0$' "$attempts"; then state=flaky
            else state=passed; fi
        fi
        passed=$((passed + ok)) failed=$((failed + bad))
        printf '%-18s %-7s %5d s %6d ok %4d bad  ./test.sh %s\n' "$part" "$state" "$seconds" "$ok" "$bad" "$arguments"
    done <"$kept/plan"
    echo "$passed passed, $failed failed"
    ((failed == 0))
}

save_run() {
    (shopt -s nullglob && cd "$kept/.." && grep -H '' "${kept##*/}"/{plan,*.attempts}) >"$saved_run"
    echo "The run is saved in $saved_run. Commit that file to continue on another machine."
}

# restore_run : takes the files of which the saved run has more lines, unless it has other code or other seeds.
restore_run() {
    local file
    [ -f "$saved_run" ] || return 0
    if [ -s "$kept/plan" ] && [ "$(saved_lines plan)" != "$(<"$kept/plan")" ]; then return; fi
    for file in $(sed -n "s,^${kept##*/}/\([a-z0-9.-]*\):.*,\1,p" "$saved_run" | uniq); do
        if [ ! -f "$kept/$file" ] || (($(saved_lines "$file" | wc -l) > $(wc -l <"$kept/$file"))); then
            saved_lines "$file" >"$kept/$file"
        fi
    done
}

saved_lines() {
    sed -n "s,^${kept##*/}/$1:,,p" "$saved_run"
}

# run_release [--summary | --save | --next | PART...]
run_release() {
    local kept part parts due=()
    kept=$(release_directory)
    mkdir -p "$kept"
    restore_run
    # A repeated part keeps its seeds, so that a failure cannot vanish by chance.
    [ -s "$kept/plan" ] || plan_release >"$kept/plan"
    mapfile -t parts < <(cut -d' ' -f1 "$kept/plan")
    case "$*" in
    --summary) ;;
    --save)
        save_run
        return
        ;;
    --next) for part in "${parts[@]}"; do [ -f "$(attempts_of "$part")" ] || { due=("$part") && break; }; done ;;
    "") for part in "${parts[@]}"; do has_passed "$part" || due+=("$part"); done ;;
    *) due=("$@") ;;
    esac
    for part in "${due[@]}"; do
        if [[ " ${parts[*]} " != *" $part "* ]]; then
            echo "$0: '$part' is not a part of the release run; the parts are: ${parts[*]}" >&2
            exit 2
        fi
    done
    for part in "${due[@]}"; do run_part "$part"; done
    summarize_release
}
