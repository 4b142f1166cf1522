#compdef brokerscope
# zsh completion for brokerscope. Commands and options come from --help, and scenario and lesson IDs
# from the list commands, so this file never goes out of date.

local program=$words[1] help
local -a before=(${words[2,CURRENT-1]:#-*}) path_=() found
[[ $before[1] == (en|zh) ]] && shift before
path_=($before[1])
[[ $before[1] == lesson ]] && path_=(${before[1,2]})
help=$($program $path_ --help 2>/dev/null)

if [[ $PREFIX == -* ]]; then
    found=(${(f)"$(grep '^ *-' <<<$help | grep -oE -e '--[a-z][a-z-]*')"})
elif [[ $help == *Subcommands:* ]]; then
    found=(${(f)"$(sed '1,/^Subcommands:/d' <<<$help | awk '/^  [a-z]/ { print $1 }')"})
elif [[ $path_[1] == lesson ]]; then
    found=(${(f)"$($program lesson list 2>/dev/null | awk '/^  [a-z]/ { print $1 }')"})
elif [[ $help == *SCENARIO* ]]; then
    found=(${(f)"$($program list 2>/dev/null | awk '/^  [a-z]/ { print $1 }')"})
fi
compadd -a found
[[ $help == *Subcommands:* ]] || _files
