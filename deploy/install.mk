# The part of the Makefile that installs the programs. deploy/packages.mk makes packages of the same files.
.PHONY: install install-files install-programs install-units install-docs docs

PREFIX  ?= /usr/local
# systemd reads units from /usr/lib and /usr/local/lib. With another PREFIX, set SYSTEMD to one of them.
SYSTEMD ?= $(PREFIX)/lib
INSTALL ?= install
# A path as one word for the shell. Not every shell has replaced the ~ of PREFIX=~/DIR.
quoted   = $(if $(filter ~/%,$(firstword $(1))),~/'$(subst ^~/,,^$(subst ','\'',$(1)))','$(subst ','\'',$(1))')
TO      := $(call quoted,$(DESTDIR)$(PREFIX))
UNITS   := $(call quoted,$(DESTDIR)$(SYSTEMD))
CONF    := $(call quoted,$(DESTDIR)/etc/zhurnal/zhurnald.conf)
# Empty for an ordinary user, who can write neither into /etc nor where systemd looks.
FOR_SYSTEM = $(DESTDIR)$(filter 0,$(shell id -u))
# Users get the release build, unless the command line names another variant.
SHIPPED := $(if $(filter command line,$(origin VARIANT)),$(VARIANT),release)
BUILT   := $(O)/$(SHIPPED)
install:
	$(Q)$(INSTALL_CHECK)
	$(Q)$(MAKE) --no-print-directory VARIANT=$(SHIPPED) all
	$(Q)$(MAKE) --no-print-directory $(if $(FOR_SYSTEM),install-files,install-programs install-docs)
	$(if $(FOR_SYSTEM),[ -e $(CONF) ] || $(INSTALL) -D -m 644 deploy/zhurnald.conf $(CONF),$(Q)$(INSTALL_ADVICE))
INSTALL_CHECK = $(if $(FOR_SYSTEM),,{ mkdir -p $(TO)/bin 2>/dev/null && [ -w $(TO)/bin ]; } || \
    { echo You may not write into $(TO). Run this as root, or name a folder of yours: make install PREFIX=DIR >&2; exit 1; })
INSTALL_ADVICE = cd $(TO) && printf '%s\n' "zhurnal is installed in $$PWD. To use it:" '' \
    "    export PATH=\"$$PWD/bin:\$$PATH\"" '' "Begin with $$PWD/share/doc/zhurnal/docs/api/tutorial.md, or with: man zhurnald" \
    'Left out, because they need root: the units and users for systemd, and /etc/zhurnal/zhurnald.conf.' \
    'So start a node yourself: zhurnald --data DIR. A machine of a district needs make install as root, or a package.'

# These build nothing, and write nothing into /etc.
install-files: install-programs install-units install-docs
install-programs:
	$(INSTALL) -D -t $(TO)/bin $(addprefix $(BUILT)/,$(notdir $(PROGRAMS)))
	$(Q)for program in $(notdir $(PROGRAMS)); do $(INSTALL) -D -m 644 deploy/completion.bash \
	    $(TO)/share/bash-completion/completions/$$program || exit 1; done
# A unit names a program in quotes only if its path has a space.
install-units:
	$(INSTALL) -D -m 644 deploy/zhurnal.sysusers $(UNITS)/sysusers.d/zhurnal.conf
	$(INSTALL) -D -m 644 -t $(TO)/share/zhurnal deploy/caddy-with-portal.conf
	bin=$$(printf '%s/bin/' $(call quoted,$(PREFIX)) | sed 's/[\\&|]/\\&/g') quote='$(if $(word 2,$(PREFIX)),")'; \
	for unit in $(notdir $(wildcard deploy/*.service deploy/*.timer)); do \
	    sed "s|/usr/bin/\([a-z-]*\)|$$quote$$bin\1$$quote|" deploy/$$unit | \
	        $(INSTALL) -D -m 644 /dev/stdin $(UNITS)/systemd/system/$$unit || exit 1; done

# The pages and the contract keep their paths, so that links and commands work. The examples also stand at the top, where
# other files name them. The first line removes what an older version has installed.
# zhurnalctl.1 is made by running zhurnalctl, so it does not use BUILT, which may be for another processor.
DOC      := $(TO)/share/doc/zhurnal
EXAMPLES := $(wildcard deploy/*.conf deploy/*.json deploy/*.yml deploy/*.cfg deploy/Caddyfile)
CONTRACT  = $(call below,proto/zhurnal/v1 proto/google proto/grpc/health,proto)
# pip and npm leave these files when they install a client package from its folder.
NOT_GENERATED := ! -path '*/__pycache__/*' ! -path '*/zhurnal-client/*/*' ! -name '*.d.ts'
install-docs:
	rm -rf $(DOC)/*.md $(DOC)/docs $(DOC)/proto
	$(Q)for file in README.md $(EXAMPLES) $(CONTRACT) \
	    $$(find docs -type f ! -path 'docs/man/*' $(NOT_GENERATED)) $$(find $(LAYERS) tests deploy -name README.md); do \
	    $(INSTALL) -D -m 644 $$file $(DOC)/$$file || exit 1; done
	$(INSTALL) -m 644 -t $(DOC) $(EXAMPLES)
	page=$$(deploy/make-man $(O)/$(SHIPPED)/zhurnalctl) && printf '%s\n' "$$page" | \
	    $(INSTALL) -D -m 644 /dev/stdin $(TO)/share/man/man1/zhurnalctl.1
	$(INSTALL) -D -m 644 -t $(TO)/share/man/man8 $(call below,docs,8)

docs: deps-docs
	$(Q)deploy/site/make-site $(O)/site
	@echo "Open $(abspath $(O))/site/index.html. To search the manual, serve it and open http://127.0.0.1:8000/ instead:"
	@echo "    python3 -m http.server --bind 127.0.0.1 --directory $(O)/site"
