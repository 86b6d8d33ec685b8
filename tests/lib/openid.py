"""Apache with the configuration of docs/operating/openid.md, and LemonLDAP::NG as its OpenID provider.

Both listen on loopback. The provider has its three demonstration users dwho, rtyler and msmith. The password of each
is the name."""
import contextlib
import http.client
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
import textwrap

from alone import WAIT_S
from cluster import free_ports, wait_for
from portals import openssl
from ports import is_port_free

PAGE = (pathlib.Path(__file__).resolve().parents[2] / "docs/operating/openid.md").read_text(encoding="utf-8")
APACHE = "/usr/sbin/apache2"
MODULES = pathlib.Path("/usr/lib/apache2/modules")
PROVIDER = pathlib.Path("/usr/share/lemonldap-ng/portal")
# Debian's package apache2 enables these by itself, or together with ssl.
USUAL_MODULES = ["mpm_event", "authn_core", "authz_core", "authz_user", "alias", "mime", "socache_shmcb"]


def is_installed():
    return (MODULES / "mod_auth_openidc.so").exists() and PROVIDER.exists()


def from_page(pattern, changes):
    """The lines of the manual that match, with the test's own addresses and files in place of the examples."""
    text = textwrap.dedent(re.search(pattern, PAGE, re.MULTILINE | re.DOTALL)[0])
    for example, own in changes.items():
        assert example in text, f"the manual no longer has {example}"
        text = text.replace(example, str(own))
    return text


class SigningProxy:
    """`with` starts the provider and Apache. Chromium and curl take each name below localhost for loopback."""

    def __init__(self, here):
        self.here, self.apache, self.provider = here, None, None
        self.port, self.provider_port, self.portal_port = free_ports(3)
        self.host, self.provider_host = f"journal.localhost:{self.port}", f"id.localhost:{self.port}"
        self.cache, self.certificate, self.key = here / "cache", here / "https.pem", here / "https.key"
        self.log = here / "apache.log"
        self.log.touch()
        self.cache.mkdir()
        if os.geteuid() == 0:  # Apache does not serve as root.
            here.chmod(0o711)
            shutil.chown(self.cache, "www-data")
        openssl("req", "-x509", "-newkey", "rsa:2048", "-nodes", "-subj", "/CN=localhost", "-days", 2,
                "-out", self.certificate, "-keyout", self.key,
                "-addext", "subjectAltName = DNS:journal.localhost, DNS:id.localhost")

    def portal_settings(self):
        return from_page(r"^    \[proxy\]\n.*?\n\n", {"journal.example": self.host.replace(":", "%3A")})

    def start_provider(self):
        store = self.here / "provider"
        store.mkdir()
        sessions = {"Directory": str(store), "LockDirectory": str(store)}
        (store / "lmConf-1.json").write_text(json.dumps({
            "cfgNum": 1, "cfgDate": 1, "key": "a test", "portal": f"https://{self.provider_host}/",
            "domain": "id.localhost", "whatToTrace": "uid",
            "authentication": "Demo", "userDB": "Same", "passwordDB": "Null", "registerDB": "Null",
            "locationRules": {}, "securedCookie": 1,
            "notification": 0, "loginHistoryEnabled": 0, "disablePersistentStorage": 1,
            "globalStorage": "Apache::Session::File", "globalStorageOptions": sessions,
            "localSessionStorage": "Cache::FileCache", "localSessionStorageOptions": {"cache_root": str(store)},
            "issuerDBOpenIDConnectActivation": 1, "oidcServiceKeyIdSig": "test",
            "oidcServicePrivateKeySig": openssl("rsa", "-in", self.key, "-traditional").decode(),
            "oidcServicePublicKeySig": openssl("rsa", "-in", self.key, "-pubout").decode(),
            "oidcRPMetaDataExportedVars": {"zhurnal": {}},
            "oidcRPMetaDataOptions": {"zhurnal": {f"oidcRPMetaDataOptions{name}": value for name, value in {
                "ClientID": "zhurnal", "ClientSecret": "SECRET", "IDTokenSignAlg": "RS256", "BypassConsent": 1,
                "RedirectUris": f"https://{self.host}/openid",
                "PostLogoutRedirectUris": f"https://{self.host}/"}.items()}}}))
        (store / "ini").write_text(
            f"[all]\nlogLevel = warn\nlogger = Lemonldap::NG::Common::Logger::Std\n[configuration]\ntype = File\n"
            f"dirName = {store}\n[portal]\nstaticPrefix = /static\ntemplateDir = {PROVIDER}/templates\n"
            "languages = en\n")
        self.provider = subprocess.Popen(
            ["plackup", "--env", "deployment", "--listen", f"127.0.0.1:{self.provider_port}",
             PROVIDER / "htdocs/index.psgi"],
            env={**os.environ, "LLNG_DEFAULTCONFFILE": str(store / "ini")})
        await_port(self.provider, self.provider_port)
        # With a faulty configuration it listens too.
        connection = http.client.HTTPConnection("127.0.0.1", self.provider_port, timeout=WAIT_S)
        with contextlib.closing(connection):
            connection.request("GET", "/.well-known/openid-configuration")
            assert b"end_session_endpoint" in connection.getresponse().read()

    def start_apache(self, more=""):
        """more: directives that are added to the manual's."""
        site = from_page(r"^    <VirtualHost .*?</VirtualHost>\n", {
            "*:443": f"127.0.0.1:{self.port}", "journal.example": self.host, "id.example": self.provider_host,
            "/etc/apache2": self.here, "/var/cache/apache2/zhurnal": self.cache,
            "127.0.0.1:8080": f"127.0.0.1:{self.portal_port}", "<Location />": f"<Location />\n{more}"})
        modules = USUAL_MODULES + re.search(r"a2enmod (.*)", PAGE)[1].split()
        config = self.here / "apache.conf"
        config.write_text("".join(f"LoadModule {name}_module {MODULES}/mod_{name}.so\n" for name in modules) + f"""
            ServerName localhost
            Listen 127.0.0.1:{self.port}
            DefaultRuntimeDir {self.here}
            PidFile {self.here}/apache.pid
            ErrorLog {self.log}
            LogLevel error
            User www-data
            Group www-data
            TypesConfig /dev/null
            AddType text/css .css
            AddType text/javascript .js
            OIDCCABundlePath {self.certificate}
            {site}
            <VirtualHost 127.0.0.1:{self.port}>
                ServerName {self.provider_host}
                SSLEngine on
                SSLCertificateFile {self.certificate}
                SSLCertificateKeyFile {self.key}
                Alias /static {PROVIDER}/htdocs/static
                Alias /javascript /usr/share/javascript
                ProxyPreserveHost on
                ProxyPass /javascript !
                ProxyPass /static !
                ProxyPass / http://127.0.0.1:{self.provider_port}/ disablereuse=on
            </VirtualHost>
            """)
        # At its end Apache signals its whole process group. NO_DETACH gives it one of its own. So tests/run does not
        # reach it, and setpriv makes it end with the test.
        self.apache = subprocess.Popen(
            ["setpriv", "--pdeathsig", "TERM", APACHE, "-d", self.here, "-f", config, "-DNO_DETACH"],
            env={"PATH": os.environ["PATH"]})
        await_port(self.apache, self.port)

    def restart_apache(self, more):
        stop(self.apache)
        self.start_apache(more)

    def end_sessions(self):
        """As if their time were over. Those of the provider go on."""
        for path in self.cache.iterdir():
            path.unlink(missing_ok=True)

    def __enter__(self):
        try:
            self.start_provider()
            self.start_apache()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_):
        for process in filter(None, (self.apache, self.provider)):
            stop(process)
        print(self.log.read_text(errors="replace"), end="")


def await_port(process, port):
    wait_for(lambda: process.poll() is not None or not is_port_free(port))
    assert process.poll() is None, f"{process.args} has ended: see its messages above"


def stop(process):
    process.send_signal(signal.SIGTERM)
    process.wait()
