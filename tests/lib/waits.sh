# shellcheck shell=bash
# Waits for a condition. Scripts source this file.

# await WHAT COMMAND...: repeats the command until it succeeds. If it never does, the script fails.
await() {
    local patience=120 began=$SECONDS
    until "${@:2}"; do
        if ((SECONDS - began > patience)); then
            echo "waited $patience s in vain for $1" >&2
            exit 1
        fi
        sleep 0.05
    done
}

is_listening() { (: >"/dev/tcp/127.0.0.1/$1") 2>/dev/null; }
