#include "cli/setup/pairing/caddyfile.h"

#include "cli/common/text_buffer.h"
#include "cli/setup/pairing/sub_name.h"

/* Several challenges come at once and share the turn, so one round may miss the right machine. */
enum { ROUNDS = 5 };

static void add_challenges(
    struct buffer *text, const Zhurnal__Pairing__V1__PortalAssignment *portal)
{
    text_buffer_add(text,
        "\n# The authority may ask any machine for the proof that one of them has prepared. caddy\n"
        "# answers its own challenges before these lines. It passes the others on, but only once.\n"
        "http://%.*s {\n"
        "\thandle /.well-known/acme-challenge/* {\n"
        "\t\t@passed header Zhurnal-Passed *\n"
        "\t\tabort @passed\n"
        "\t\treverse_proxy",
        sub_name_host_size(portal->name), portal->name);
    for (size_t i = 0; i < portal->n_sub_names; i++) {
        const char *other = portal->sub_names[i];
        if (strcmp(other, portal->own_sub_name) != 0) {
            text_buffer_add(text, " %.*s:80", sub_name_host_size(other), other);
        }
    }
    text_buffer_add(text,
        " {\n"
        "\t\t\theader_up Zhurnal-Passed 1\n"
        "\t\t\tlb_policy round_robin\n"
        "\t\t\tlb_retries %zu\n"
        "\t\t\ttransport http {\n"
        "\t\t\t\tdial_timeout 1s\n"
        "\t\t\t\tresponse_header_timeout 2s\n"
        "\t\t\t\tkeepalive off\n"
        "\t\t\t}\n"
        "\t\t}\n"
        "\t}\n"
        "\thandle {\n"
        "\t\tredir https://%s{uri} 308\n"
        "\t}\n"
        "}\n",
        ROUNDS * (portal->n_sub_names - 1), portal->name);
}

void caddyfile_add(
    struct buffer *text, const Zhurnal__Pairing__V1__PortalAssignment *portal, const char *listen)
{
    const bool is_public = !sub_name_is_local(portal->name);
    text_buffer_add(text,
        "{\n"
        "\t# Over HTTP/3, a browser would not notice that the port is closed.\n"
        "\tservers {\n"
        "\t\tprotocols h1 h2\n"
        "\t}\n"
        "}\n"
        "\n%s, %s {\n",
        portal->name, portal->own_sub_name);
    if (is_public) {
        text_buffer_add(text,
            "\t# A challenge inside TLS cannot be passed on to another machine.\n"
            "\ttls {\n"
            "\t\tissuer acme {\n"
            "\t\t\tdisable_tlsalpn_challenge\n"
            "\t\t}\n"
            "\t}\n");
    }
    text_buffer_add(text,
        "\treverse_proxy %s\n"
        "\t# Otherwise caddy logs the address of each failed request, and that of a calendar is a "
        "secret.\n"
        "\thandle_errors {\n"
        "\t\trespond \"\" {err.status_code}\n"
        "\t}\n"
        "}\n",
        listen);
    if (is_public && portal->n_sub_names > 1) {
        add_challenges(text, portal);
    }
}
