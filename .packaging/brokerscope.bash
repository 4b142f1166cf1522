# bash completion for brokerscope. Commands and options come from --help, and scenario and lesson IDs
# from the list commands, so this file never goes out of date.

_brokerscope() {
    local program=${COMP_WORDS[0]} word=${COMP_WORDS[COMP_CWORD]} before=${COMP_WORDS[COMP_CWORD - 1]}
    local path=() help words i
    for ((i = 1; i < COMP_CWORD; i++)); do
        case ${COMP_WORDS[i]} in
            --lang) ((i++)) ;;
            -*) ;;
            lesson) path=(lesson) ;;
            *) path+=("${COMP_WORDS[i]}") && break ;;
        esac
    done
    help=$("$program" "${path[@]}" --help 2>/dev/null)

    if [[ $before == --lang ]]; then
        words='en zh'
    elif [[ $before == -* && $help =~ $before\ [A-Z]+:\{([^}]*)\} ]]; then
        words=${BASH_REMATCH[1]//,/ }
    elif [[ $before == -* && $help =~ $before(,--[a-z-]+)?\ [A-Z] ]]; then
        words=  # the option takes a value, possibly a file
    elif [[ $word == -* ]]; then
        words=$(grep '^ *-' <<<"$help" | grep -oE -e '--[a-z][a-z-]*')
    elif [[ $help == *Subcommands:* ]]; then
        words=$(sed '1,/^Subcommands:/d' <<<"$help" | awk '/^  [a-z]/ { print $1 }')
    elif [[ ${path[0]} == lesson ]]; then
        words=$("$program" lesson list 2>/dev/null | awk '/^  [a-z]/ { print $1 }')
    elif [[ $help == *SCENARIO* ]]; then
        words=$("$program" list 2>/dev/null | awk '/^  [a-z]/ { print $1 }')
    fi
    mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
}

# Fall back to file names.
complete -o bashdefault -o default -F _brokerscope brokerscope
