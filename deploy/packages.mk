# The part of the Makefile that makes packages, in $(O)/dist. docs/operating/install.md describes them.
#
# make deb [ARCH=arm64]       the package for this release of Debian
# make bundle [ARCH=arm64]    the programs with all their libraries, for other systems
# make clients                the packages for front ends in Python and Node.js
.PHONY: deb bundle clients programs-to-pack test-packages test-district

NATIVE  = $(call once,NATIVE,$(shell dpkg --print-architecture))
ARCH   ?= $(NATIVE)
CROSS   = $(filter-out $(NATIVE),$(ARCH))
CPU_amd64 := x86_64
CPU_arm64 := aarch64
TRIPLET = $(or $(CPU_$(ARCH)),$(error ARCH must be amd64 or arm64, not $(ARCH)))-linux-gnu
NEEDED += $(call goal,deb bundle test-packages test-district,package $(addprefix cross-,$(CROSS))) \
          $(call goal,test-packages test-district,test machines) $(call goal,test-district,browser node)

# apt takes a package for an upgrade only if its version is higher, so the time of the commit is a part of it.
COMMIT_S = $(call once,COMMIT_S,$(shell if [ -e .git ]; then git log -1 --format=%ct; else stat -c %Y Makefile; fi))
RELEASE  = $(shell sed -n 's/.*zhurnal_version\[\] = "\([^"]*\)".*/\1/p' base/version.c)
VERSION  = $(call once,VERSION,$(RELEASE)$(shell [ ! -e .git ] || date -u -d @$(COMMIT_S) ++%Y%m%d.%H%M%S))
DEB      = $(O)/dist/zhurnal_$(VERSION)_$(ARCH).deb
BUNDLE   = $(O)/dist/zhurnal-$(VERSION)-$(ARCH).tar.gz

# A cross build has a build directory of its own, and the libraries of its architecture in there.
# It also builds zhurnalctl for this machine, because the man page is made from its help.
PACK_O   = $(O)$(addprefix /,$(CROSS))
SYSROOT  = $(if $(CROSS),$(abspath $(PACK_O)/sysroot))
FOR_ARCH = $(if $(CROSS),O=$(PACK_O) CPU=$(CPU_$(ARCH)) CC='$(TRIPLET)-gcc --sysroot=$(SYSROOT)' AR=$(TRIPLET)-gcc-ar \
    PKG_CONFIG='env PKG_CONFIG_SYSROOT_DIR=$(SYSROOT) \
        PKG_CONFIG_LIBDIR=$(SYSROOT)/usr/lib/$(TRIPLET)/pkgconfig:$(SYSROOT)/usr/share/pkgconfig pkg-config')
$(O)/%/sysroot.ok: deploy/sysroot deploy/deps | deps
	$(Q)deploy/sysroot $* $(basename $@)
	@touch $@
programs-to-pack: deps
	$(if $(CROSS),$(Q)$(MAKE) --no-print-directory DEPS=none $(PACK_O)/sysroot.ok)
	$(Q)$(MAKE) --no-print-directory DEPS=none VARIANT=$(SHIPPED) $(FOR_ARCH) all
	$(if $(CROSS),$(Q)$(MAKE) --no-print-directory DEPS=none VARIANT=$(SHIPPED) $(O)/$(SHIPPED)/zhurnalctl)

# $(call pack,KIND,PREFIX,FILE)
define pack
$(Q)rm -rf $(PACK_O)/pack/$(1) && mkdir -p $(O)/dist
+$(Q)$(MAKE) -s install-files BUILT=$(PACK_O)/$(SHIPPED) DESTDIR=$(abspath $(PACK_O))/pack/$(1)/zhurnal/tree \
    PREFIX=$(2) SYSTEMD=$(2)/lib
$(Q)SOURCE_DATE_EPOCH=$(COMMIT_S) deploy/make-$(1) $(PACK_O)/pack/$(1)/zhurnal $(ARCH) '$(SYSROOT)' $(VERSION) $(3)
@echo $(3)
endef
deb: programs-to-pack
	$(call pack,deb,/usr,$(DEB))
bundle: programs-to-pack
	$(call pack,bundle,/opt/zhurnal,$(BUNDLE))

NEEDED += $(call goal,clients,clients node)
clients: $(NPM) deps
	$(Q)deploy/make-clients $(O)/npm/node_modules $(O)/dist

# The lint checks the sources of the packages against the types that their builds generate.
CLIENT_TYPES := $(GEN)/client_types
$(CLIENT_TYPES): $(addprefix docs/api/examples/,zhurnal-client/prepare.js zhurnal/build_backend.py zhurnal/protobuf_types.pyi) \
    $(wildcard proto/zhurnal/v1/*.proto) $(NPM) | deps-lint
	$(Q)rm -rf $@ $@.new && mkdir -p $@.new/python
	$(Q)NODE_PATH=$(abspath $(O)/npm/node_modules) node docs/api/examples/zhurnal-client/prepare.js $@.new/node
	$(Q)/usr/bin/python3 docs/api/examples/zhurnal/build_backend.py $@.new/python
	$(Q)mv $@.new $@
lint-scripts: $(CLIENT_TYPES)

# test-packages looks into the packages. test-district installs them on machines of its own, and needs root.
run_packed = $(Q)V=1 SECONDS_EACH=3600 ZHURNAL_DEB=$(abspath $(DEB)) ZHURNAL_BUNDLE=$(abspath $(BUNDLE)) \
    NODE_PATH=$(abspath $(O)/npm/node_modules) tests/run $(O)/$(SHIPPED) $(1)
test-packages: deb bundle
	@mkdir -p $(O)/$(SHIPPED)
	$(call run_packed,tests/deploy/packages.py)
test-district: deb bundle try-npm
	$(Q)$(MAKE) --no-print-directory DEPS=none VARIANT=$(SHIPPED) $(O)/$(SHIPPED)/own_clock.so
	$(call run_packed,$(patsubst %,tests/deploy/%.py,$(or $(TRIAL),district losses changes rehearsal)))
