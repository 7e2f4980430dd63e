# bash completion for ha-agent: the program itself suggests its commands and options.
_ha_agent() {
    local IFS=$'\n' line=${COMP_LINE#"${COMP_WORDS[0]}"} files=
    case "${COMP_WORDS[COMP_CWORD - 1]}" in
    --config | --state | --save-state | --cib | --output | --config-dir | --state-dir | --runtime-dir) files=1 ;;
    --passphrase-file | --secret-file | --secrets | check | set | backup | restore | support-bundle) files=1 ;;
    --file | --directory | --maintenance-page | --password-file | --acme-ca | --dns-credentials) files=1 ;;
    esac
    # The archive's name can also follow options.
    case "${COMP_WORDS[1]}" in
    apply | backup | restore | support-bundle) ((COMP_CWORD == 1)) || files=1 ;;
    esac
    case "${COMP_WORDS[1]} ${COMP_WORDS[2]}" in
    "service set") ((COMP_CWORD != 3)) || files= ;;
    "files list" | "files history" | "files rollback") ;;
    "files "* | "certificate import") ((COMP_CWORD <= 2)) || files=1 ;;
    esac
    if [[ $files && ${COMP_WORDS[COMP_CWORD]} != -* ]]; then
        mapfile -t COMPREPLY < <(compgen -f -- "${COMP_WORDS[COMP_CWORD]}")
        compopt -o filenames
        return
    fi
    mapfile -t COMPREPLY < <(compgen -W "$(
        ha-agent "[suggest:$((COMP_POINT - ${#COMP_WORDS[0]} + 8))]" "ha-agent$line" 2>/dev/null | grep -v '^[-/][h?]$'
    )" -- "${COMP_WORDS[COMP_CWORD]}")
}
complete -F _ha_agent ha-agent
