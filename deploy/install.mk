# The part of the Makefile that installs the programs. deploy/packages.mk makes packages of the same files.
.PHONY: install install-files install-docs

PREFIX  ?= /usr/local
# systemd reads units from /usr/lib and /usr/local/lib. With another PREFIX, set SYSTEMD to one of them.
SYSTEMD ?= $(PREFIX)/lib
INSTALL ?= install
CONF    := /etc/zhurnal/zhurnald.conf
# Users get the release build, unless the command line names another variant.
SHIPPED := $(if $(filter command line,$(origin VARIANT)),$(VARIANT),release)
BUILT   := $(O)/$(SHIPPED)
install:
	$(Q)$(MAKE) --no-print-directory VARIANT=$(SHIPPED) all
	$(Q)$(MAKE) --no-print-directory install-files
	[ -e $(DESTDIR)$(CONF) ] || $(INSTALL) -D -m 644 deploy/zhurnald.conf $(DESTDIR)$(CONF)

# Builds nothing, and writes nothing into /etc.
install-files: install-docs
	$(INSTALL) -D -t $(DESTDIR)$(PREFIX)/bin $(addprefix $(BUILT)/,$(notdir $(PROGRAMS)))
	$(INSTALL) -D -m 644 deploy/zhurnal.sysusers $(DESTDIR)$(SYSTEMD)/sysusers.d/zhurnal.conf
	$(INSTALL) -D -m 644 -t $(DESTDIR)$(PREFIX)/share/zhurnal deploy/caddy-with-portal.conf
	for unit in $(notdir $(wildcard deploy/*.service deploy/*.timer)); do \
	    sed 's|/usr/bin/|$(PREFIX)/bin/|' deploy/$$unit | \
	        $(INSTALL) -D -m 644 /dev/stdin $(DESTDIR)$(SYSTEMD)/systemd/system/$$unit || exit 1; done
	for program in $(notdir $(PROGRAMS)); do $(INSTALL) -D -m 644 deploy/completion.bash \
	    $(DESTDIR)$(PREFIX)/share/bash-completion/completions/$$program || exit 1; done

# The pages keep their paths, so that their links work. The examples also stand at the top, where other files name them.
# The first line removes pages that an older version has installed.
DOC      := $(DESTDIR)$(PREFIX)/share/doc/zhurnal
EXAMPLES := $(wildcard deploy/*.conf deploy/*.json deploy/*.yml deploy/*.cfg deploy/Caddyfile)
install-docs:
	rm -rf "$(DOC)"/*.md "$(DOC)/docs"
	$(Q)for file in README.md $(EXAMPLES) $$(find docs -type f ! -name '*.[18]') \
	    $$(find $(LAYERS) tests deploy -name README.md); do \
	    $(INSTALL) -D -m 644 $$file "$(DOC)/$$file" || exit 1; done
	$(INSTALL) -m 644 -t "$(DOC)" $(EXAMPLES)
	$(INSTALL) -D -m 644 -t $(DESTDIR)$(PREFIX)/share/man/man1 $(call below,docs,1)
	$(INSTALL) -D -m 644 -t $(DESTDIR)$(PREFIX)/share/man/man8 $(call below,docs,8)
