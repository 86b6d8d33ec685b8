#!/usr/bin/env bash
# Completion for bash offers what the programs' help has, and no word that they do not take.
root=$(dirname "$0")/../..
# shellcheck source=../../deploy/completion.bash
. "$root/deploy/completion.bash"
passed=0 failed=0

# offers WORD...: what Tab offers for the last word.
offers() {
    COMP_WORDS=("$@") COMP_CWORD=$(($# - 1))
    _zhurnal "$1" "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"
    [ "${#COMPREPLY[@]}" = 0 ] || printf '%s\n' "${COMPREPLY[@]}" | sort | xargs
}

expect() {
    if [ "$2" = "$3" ]; then
        passed=$((passed + 1))
    else
        failed=$((failed + 1))
        printf 'FAILED %s:\n  expected: %s\n  actual:   %s\n' "$@"
    fi
}

commands=$(grep -rhA1 '^const struct command .* = {' "$root/cli" | sed -n 's/.*\.name = "\(.*\)".*/\1/p' | sort | xargs)
expect 'all commands' "$commands" "$(offers zhurnalctl '')"
expect 'a command after options' member "$(offers zhurnalctl --tls backup -o json mem)"
expect 'a command after --tls=DIR' member "$(offers zhurnalctl --tls '=' backup mem)"
expect 'the commands that help explains' member "$(offers zhurnalctl help mem)"
expect 'the second word' 'remove replace' "$(offers zhurnalctl member re)"
expect 'a second word in brackets' raise "$(offers zhurnalctl level r)"
expect 'the second words of school' 'add change close head list reopen' "$(offers zhurnalctl school '')"
expect 'the options of a command' '--why --with' "$(offers zhurnalctl member replace a1 --w)"
expect 'the options of every command' --endpoint "$(offers zhurnalctl member --end)"
expect 'the values of an option' 'json markdown table' "$(offers zhurnalctl events -o '')"
expect 'what verify compares' 'all none sample' "$(offers zhurnalctl verify --compare '')"
expect 'files for the value of an option' '' "$(offers zhurnalctl --tls '')"
expect 'the forms of the output' 'json table' "$(offers zhurnalctl status -o '')"
expect 'files for -o of print' '' "$(offers zhurnalctl print -o '')"
expect 'files for --output of print' '' "$(offers zhurnalctl print --output '')"
expect 'files for -o of init' '' "$(offers zhurnalctl init -o '')"
expect 'files for an operand' '' "$(offers zhurnalctl backup verify '')"
expect 'the options of the node' '--check --config' "$(offers zhurnald --c)"
expect 'the commands of the portal' notice "$(offers zhurnal-portal no)"
expect 'nothing for a program that is missing' '' "$(offers /missing/zhurnalctl '')"

for command in $commands; do
    unknown=
    for option in $(offers zhurnalctl "$command" --); do
        # A wrong option is refused before --help is read, and nothing runs.
        zhurnalctl "$command" "$option" --help --help 2>&1 >/dev/null | grep -q 'no option\|unrecognized\|unknown' &&
            unknown+=" $option"
    done
    expect "$command takes each option that is offered" '' "$unknown"
done

printf '%d passed, %d failed\n' "$passed" "$failed"
[ "$failed" = 0 ]
