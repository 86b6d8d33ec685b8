# shellcheck shell=bash
# Completion in bash for zhurnalctl, zhurnald and zhurnal-portal. It reads their --help, so it knows every command and
# option without a list of its own. Where it offers nothing, bash offers files.

# Prints the lower-case words that follow these words at the start of a line of the help: "list" for
# "zhurnalctl member list", and "raise" for "zhurnalctl level [raise]".
_zhurnal_words_after() {
    sed -nE "s/^ {0,2}$1 \[?([a-z][a-z|-]*)([] ].*)?$/\1/p" | tr '|' '\n'
}

_zhurnal() {
    local program=${1/#\~\//$HOME/} current=$2 previous=$3 name=${1##*/}
    local top help='' commands command='' given=0 word offers i
    COMPREPLY=()
    top=$("$program" --help 2>/dev/null) || return 0
    if [ "$name" = zhurnalctl ]; then
        commands=$(sed -nE '/^Options/q; s/^  ([a-z][a-z-]*) +[a-z].*/\1/p' <<<"$top")
        top=$(sed -n '/^Options/,$p' <<<"$top")
    else
        commands=$(_zhurnal_words_after "$name" <<<"$top")
    fi

    # The value of an option is no command, although a directory may be called "backup".
    for ((i = 1; i < COMP_CWORD; i++)); do
        word=${COMP_WORDS[i]}
        if [[ $word == -* ]]; then
            [ "${COMP_WORDS[i + 1]}" != = ] || i=$((i + 1))
            ! grep -qE -- "(^|[[ ])$word(,? --[a-z-]+)? ([A-Z]|[a-z]+\|)" <<<"$help"$'\n'"$top" || i=$((i + 1))
        elif [ -z "$command" ]; then
            command=$word
            [ "$name" != zhurnalctl ] || help=$("$program" help "$command" 2>/dev/null)
        else
            given=$((given + 1))
        fi
    done

    if ((i > COMP_CWORD)); then
        # The command's own help comes first: its "-o FILE" hides the "-o table|json" of every command.
        [ "$previous" != --output ] || previous=-o
        offers=$(grep -oE -m 1 -- "(^|[[ ])$previous(,? --[a-z-]+)? ([a-z]+(\|[a-z]+)+|FILE)" <<<"$help"$'\n'"$top" |
            sed '/FILE$/d; s/.* //' | tr '|' '\n')
    elif [[ $current == -* ]]; then
        offers=$(grep -oE -- '--[a-z][a-z-]*' <<<"$(grep -vE "^ +zhurnal" <<<"$help") $top" | sort -u)
        [ -z "$command" ] || offers=${offers/--version/}
    elif [ -z "$command" ] || [ "$command $given" = 'help 0' ]; then
        offers=$commands
    elif [ "$given" = 0 ]; then
        offers=$(_zhurnal_words_after "$name $command" <<<"$help" | sort -u)
    fi
    mapfile -t COMPREPLY < <(compgen -W "${offers:-}" -- "$current")
}

complete -o default -F _zhurnal zhurnalctl zhurnald zhurnal-portal
