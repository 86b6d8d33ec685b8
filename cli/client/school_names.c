#include "cli/client/school_names.h"

#include "base/time_text.h"
#include "base/wall_clock.h"
#include "base/zone_text.h"
#include "cli/common/text.h"
#include "proto/words/school_history.h"

#include <inttypes.h>
#include <time.h>

static void read_zone(struct school_names *names, struct cli_session *session)
{
    Zhurnal__V1__GetSchoolRequest request = ZHURNAL__V1__GET_SCHOOL_REQUEST__INIT;
    struct rpc_answer answer;
    request.school = names->at[0]->school;
    if (session_call(session, &request.base, &answer) == GRPC_OK) {
        const struct school_history history = school_history_of((const void *)answer.message);
        names->zone_minutes = school_history_offset(history, wall_clock_ms());
        names->has_zone =
            names->zone_minutes > -MINUTES_IN_DAY && names->zone_minutes < MINUTES_IN_DAY;
    }
    rpc_answer_deinit(&answer);
}

bool school_names_read(struct school_names *names, struct cli_session *session)
{
    const Zhurnal__V1__ListSchoolsRequest request = ZHURNAL__V1__LIST_SCHOOLS_REQUEST__INIT;
    *names = (struct school_names){0};
    if (session_call(session, &request.base, &names->answer) != GRPC_OK) {
        return false;
    }
    const Zhurnal__V1__ListSchoolsResponse *all = (const void *)names->answer.message;
    names->at = all->schools;
    names->count = all->n_schools;
    if (names->count > 0) {
        read_zone(names, session);
    }
    return true;
}

void school_names_free(struct school_names *names)
{
    rpc_answer_deinit(&names->answer);
    *names = (struct school_names){0};
}

void school_names_write(const struct school_names *names, uint64_t school, FILE *out)
{
    for (size_t i = 0; i < names->count; i++) {
        if (names->at[i]->school == school) {
            (void)fputs("«", out);
            text_write(names->at[i]->name, strlen(names->at[i]->name), out);
            (void)fprintf(out, "» (%" PRIu64 ")", school);
            return;
        }
    }
    (void)fprintf(out, "%" PRIu64, school);
}

int64_t school_names_offset_s(const struct school_names *names, int64_t unix_s)
{
    const time_t moment = unix_s;
    struct tm local;
    if (names->has_zone) {
        return (int64_t)names->zone_minutes * S_IN_MINUTE;
    }
    return localtime_r(&moment, &local) != NULL ? local.tm_gmtoff : 0;
}

const char *school_names_time(
    const struct school_names *names, int64_t unix_s, char text[LOCAL_TIME_SIZE])
{
    char minute[TIME_TEXT_SIZE];
    char zone[ZONE_TEXT_SIZE];
    const int64_t offset_s = school_names_offset_s(names, unix_s);
    int64_t local_s;
    if (__builtin_add_overflow(unix_s, offset_s, &local_s)) {
        local_s = unix_s;
    }
    char *seconds = strrchr(time_text_of_s(local_s, TIME_AS_RUSSIAN, minute), ':');
    if (seconds != NULL) {
        *seconds = '\0';
    }
    (void)snprintf(text, LOCAL_TIME_SIZE, "%s (UTC%s)", minute,
        zone_text((int)(offset_s / S_IN_MINUTE), zone));
    return text;
}
