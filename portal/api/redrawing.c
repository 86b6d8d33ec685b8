#include "portal/api/redrawing.h"

#include "portal/api/answer.h"
#include "portal/api/document_job.h"

#include <jansson.h>

#include <stdlib.h>

struct redrawing {
    struct document_job job;
    struct paper_options options;
    struct paper *then, *now;
    json_t *answer;
};

/* paper NULL: the request fails with this code. */
static void end(struct redrawing *r, json_t *paper, enum grpc_code code)
{
    if (paper != NULL) {
        (void)json_object_set_new(r->answer, "paper", paper);
        answer_json(r->job.request, r->answer);
    } else {
        answer_error(r->job.request, &(struct answer_error){.code = code});
        json_decref(r->answer);
    }
    paper_free(r->then);
    paper_free(r->now);
    free(r);
}

static void end_with_state(struct redrawing *r, const char *state)
{
    end(r, json_pack("{s:s}", "state", state), GRPC_RESOURCE_EXHAUSTED);
}

/* Old data would hide a correction. */
static enum grpc_code code_of(const struct redrawing *r, const struct nodes_answer *refusal)
{
    return refusal != NULL          ? refusal->code
        : r->job.calls->old_ms != 0 ? GRPC_UNAVAILABLE
                                    : (enum grpc_code)status_to_grpc(r->job.status);
}

/* A stranger must not learn whether the paper exists. */
static bool is_missing(enum grpc_code code)
{
    return code == GRPC_PERMISSION_DENIED || code == GRPC_NOT_FOUND ||
        code == GRPC_INVALID_ARGUMENT || code == GRPC_OUT_OF_RANGE;
}

/* now NULL: there is no such paper any more. */
static json_t *describe(const struct redrawing *r, const struct paper *now)
{
    struct paper_description about;
    paper_describe(r->then, &about);
    const struct paper_changes changes =
        now != NULL ? paper_compare(r->then, now) : (struct paper_changes){.differs = true};
    return json_pack("{s:s, s:s, s:s, s:s, s:I, s:s, s:b, s:s, s:b, s:I, s:I, s:s*}", "state",
        "shown", "kind", paper_kind_name(r->options.kind), "title", paper_title(r->then), "period",
        about.period, "index", (json_int_t)about.index, "moment", about.moment, "hasHidden",
        about.has_hidden, "html", paper_markup(r->then), "differs", changes.differs, "changedMarks",
        (json_int_t)changes.changed_marks, "addedMarks", (json_int_t)changes.added_marks, "htmlNow",
        now != NULL && changes.differs ? paper_markup(now) : NULL);
}

static void draw(struct redrawing *r, struct paper **paper,
    void (*done)(void *arg, const struct nodes_answer *refusal))
{
    *paper = paper_create(&r->options);
    if (*paper == NULL) {
        end(r, NULL, GRPC_RESOURCE_EXHAUSTED);
        return;
    }
    r->job.calls = paper_calls(*paper);
    r->job.done = done;
    document_job_run(&r->job);
}

static void on_now(void *arg, const struct nodes_answer *refusal)
{
    struct redrawing *r = arg;
    const enum grpc_code code = code_of(r, refusal);
    if (code == GRPC_OK || is_missing(code)) {
        end(r, describe(r, code == GRPC_OK ? r->now : NULL), GRPC_RESOURCE_EXHAUSTED);
    } else {
        end(r, NULL, code);
    }
}

static void on_then(void *arg, const struct nodes_answer *refusal)
{
    struct redrawing *r = arg;
    const enum grpc_code code = code_of(r, refusal);
    if (code == GRPC_OK) {
        r->options.named.index = 0;
        draw(r, &r->now, on_now);
    } else if (is_missing(code)) {
        end_with_state(r, "withheld");
    } else if (refusal == NULL && (code == GRPC_DATA_LOSS || code == GRPC_FAILED_PRECONDITION)) {
        end_with_state(r, code == GRPC_DATA_LOSS ? "lost" : "unsupported");
    } else {
        end(r, NULL, code);
    }
}

void redrawing_answer(struct portal *portal, struct http_request *request,
    const struct paper_options *options, json_t *answer)
{
    struct redrawing *r = calloc(1, sizeof *r);
    if (r == NULL) {
        json_decref(answer);
        answer_error(request, &(struct answer_error){.code = GRPC_RESOURCE_EXHAUSTED});
        return;
    }
    r->job = (struct document_job){.portal = portal, .request = request, .arg = r};
    r->options = *options;
    r->answer = answer;
    draw(r, &r->then, on_then);
}
