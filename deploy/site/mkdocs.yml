# The manual as a site. make-site puts the pages into pages/, beside a copy of this file.
site_name: zhurnal
docs_dir: pages
# With links to files instead of folders, the pages also work without a server.
use_directory_urls: false
theme:
  name: material
  font: false # It would come from the internet.
  features: [navigation.tabs, navigation.sections, search.highlight]
extra:
  homepage: index.html
markdown_extensions:
  - tables
  - sane_lists
  - pymdownx.escapeall
  - pymdownx.superfences
  - toc:
      permalink: true
      # The anchors of a forge, which keep Cyrillic letters.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}
nav:
  - Overview:
    - README.md
    - docs/limits.md
    - docs/benchmarks.md
    - docs/changes.md
  - Administrators:
    - Guide:
      - docs/guide/install.md
      - docs/guide/daily-check.md
      - docs/guide/replace-a-machine.md
      - docs/guide/restore.md
      - docs/guide/upgrade.md
    - Reference:
      - docs/operating/README.md
      - docs/operating/install.md
      - docs/operating/schools.md
      - docs/operating/portal.md
      - docs/operating/notices.md
      - docs/operating/openid.md
      - docs/operating/department.md
      - docs/operating/members.md
      - docs/operating/backups.md
      - docs/operating/monitoring.md
      - What status, check and the alerts can say: docs/operating/findings.md
      - docs/operating/repair.md
      - docs/operating/upgrade.md
      - docs/operating/security.md
      - docs/operating/by-hand.md
      - docs/personal-data.md
  - Auditors:
    - docs/audit.md
    - docs/witness.md
  - Front-end developers:
    - docs/api/README.md
    - docs/api/tutorial.md
    - docs/api/writing.md
    - docs/api/reading.md
    - docs/api/events.md
    - docs/api/rules.md
    - docs/api/portal-http.md
    - docs/api/examples/zhurnal/README.md
    - docs/api/examples/zhurnal-client/README.md
  - Contributors:
    - docs/CONTRIBUTING.md
    - docs/internals/architecture.md
    - docs/internals/consensus.md
    - docs/internals/formats.md
    - docs/internals/invariants.md
    - docs/internals/decisions.md
  - Школе и семье:
    - docs/ru/README.md
    - docs/ru/teacher.md
    - docs/ru/class-teacher.md
    - docs/ru/offline.md
    - docs/ru/journals.md
    - docs/ru/family.md
    - docs/ru/head.md
    - docs/ru/secretary.md
    - docs/ru/lists.md
    - docs/ru/people.md
    - docs/ru/school.md
    - docs/ru/year.md
    - docs/ru/results.md
    - docs/ru/reports.md
    - docs/ru/papers.md
    - docs/ru/proxy.md
    - docs/ru/readers.md
    - docs/ru/privacy.md
    - docs/ru/inspector.md
    - docs/ru/genuine.md
    - docs/ru/department.md
  - Администратору:
    - docs/guide/ru/install.md
    - docs/guide/ru/daily-check.md
    - docs/guide/ru/replace-a-machine.md
    - docs/guide/ru/restore.md
    - docs/guide/ru/upgrade.md
    - Сообщения status, check и писем о неполадках: docs/guide/ru/findings.md
