# The manual as a site with search. `./dev manual` builds it into build/manual.
site_name: Brokerscope
docs_dir: ../../docs
site_dir: ../../build/manual
strict: true
hooks: [pages.py]
exclude_docs: |
  pictures/make
  __pycache__/
  node_modules/
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn

theme:
  name: material
  font: false  # they would come from another host
  logo: icon.svg
  favicon: icon.svg
  features: [navigation.sections, navigation.footer, search.highlight, content.code.copy]
  palette:
    - {media: "(prefers-color-scheme: light)", scheme: default, primary: white}
    - {media: "(prefers-color-scheme: dark)", scheme: slate, primary: black}
plugins:
  - search:
      # A dot does not split, so that min.insync.replicas is one term.
      separator: '[\s,:;!=\[\]()"`/]+|\.(?!\w)'
  - offline
extra:
  generator: false
  # Lets the search run from a disk. Without this entry, the plugin loads it from another host.
  polyfills: [iframe-worker.js]
markdown_extensions:
  - pymdownx.highlight
  - pymdownx.superfences
  - toc:
      permalink: true
      # The same anchors as on GitHub.
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Start:
      - Overview: index.md
      - install.md
      - tutorial.md
      - concepts.md
      - 中文简介: README.zh.md
      - 中文教程: tutorial.zh.md
  - Test your system:
      - guides/audit.md
      - guides/crash-test.md
      - guides/fixtures.md
      - guides/development-broker.md
      - guides/real-clients.md
      - guides/explain.md
      - guides/search.md
      - guides/ci.md
  - Teach:
      - guides/gui.md
      - reference/views.md
      - guides/teaching.md
      - guides/lessons.md
      - guides/publish.md
  - Reference:
      - reference/commands.md
      - reference/command-line.md
      - reference/scenario-format.md
      - reference/scenario-keys.md
      - reference/faults.md
      - reference/librdkafka-settings.md
      - reference/checks.md
      - reference/guarantee-requirements.md
      - reference/guarantee-exceptions.md
      - reference/json.md
      - reference/control.md
      - reference/trace.md
      - reference/events.md
      - reference/audited-files.md
      - reference/file-formats.md
      - reference/library.md
      - releases.md
  - Kafka:
      - design/replication.md
      - design/consumer-groups.md
      - design/share-groups.md
      - design/transactions.md
      - design/storage.md
      - reference/kafka-differences.md
      - reference/kafka-versions.md
      - reference/apis.md
      - reference/acls.md
      - verification.md
      - reference/confirmed-scenarios.md
      - reference/differing-responses.md
  - Contribute:
      - architecture.md
      - design/front-ends.md
      - contributing.md
      - dependencies.md
      - benchmarks.md
