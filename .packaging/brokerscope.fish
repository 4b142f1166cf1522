# fish completion for brokerscope. Commands and options come from --help, and scenario and lesson IDs
# from the list commands, so this file never goes out of date.

# The words before the cursor that name the command: `run`, `lesson show`.
function __brokerscope_path
    set -l words (commandline -opc)
    set -e words[1]
    set words (string match -v -- '-*' $words)
    contains -- "$words[1]" en zh; and set -e words[1]
    test "$words[1]" = lesson; and echo $words[1..2]; or echo $words[1]
end

function __brokerscope_help
    brokerscope (string split -n ' ' -- (__brokerscope_path)) --help 2>/dev/null
end

function __brokerscope_options
    __brokerscope_help | string match -r -g -- '^ *(?:-\w, ?)?(--[a-z][a-z-]*)'
end

function __brokerscope_words
    set -l help (__brokerscope_help)
    set -l commands (contains -i -- Subcommands: $help)
    if test -n "$commands"
        string replace -rf '^  ([a-z-]+) +(.*)' '$1\t$2' -- $help[(math $commands + 1)..]
    else if string match -q 'lesson *' -- (__brokerscope_path)
        brokerscope lesson list 2>/dev/null | string match -r -g '^  ([a-z][^ ]*)'
    else if string match -q '*SCENARIO*' -- $help
        brokerscope list 2>/dev/null | string match -r -g '^  ([a-z][^ ]*)'
    end
end

complete -c brokerscope -a '(__brokerscope_words)'
# Do not offer files before the command.
complete -c brokerscope -n 'string match -q "*Subcommands:*" -- (__brokerscope_help)' -f
complete -c brokerscope -n 'string match -q -- "-*" (commandline -ct)' -a '(__brokerscope_options)'
