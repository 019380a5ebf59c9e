# Used by the script build. hooks.py adds the navigation and the files outside docs/, and converts the pages.
site_name: Rowlock
docs_dir: ../../../docs
site_dir: ../../../target/site/html
use_directory_urls: false
hooks: [hooks.py]
theme:
  name: mkdocs
  # The theme would load the highlighter from another host.
  highlightjs: false
extra_css: [assets/site.css]
extra_javascript: [assets/diagrams.js]
