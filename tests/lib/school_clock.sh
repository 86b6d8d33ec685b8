# shellcheck shell=bash
# It is always a Thursday in December in the school of a test, at 14:00: schools have no lessons in July.
school_time="2026-12-17 11:00 UTC"

# Exports SCHOOL_CLOCK. Each program that `env $SCHOOL_CLOCK` starts gets the same offset.
set_school_clock() {
    local offset
    printf -v offset '%+d' $(($(date -d "$school_time" +%s) - $(date +%s)))
    export SCHOOL_CLOCK="LD_PRELOAD=$ZHURNAL_BUILD/own_clock.so:/usr/\$LIB/faketime/libfaketimeMT.so.1${LD_PRELOAD:+:$LD_PRELOAD} FAKETIME=$offset FAKETIME_DONT_FAKE_MONOTONIC=1 TZ=UTC"
}
