"""MkDocs hooks that build the site from pages that are written for GitHub.

MkDocs' own parser reads Markdown differently from GitHub: it restarts a numbered list after a code block, for example.
These hooks therefore convert the pages with a CommonMark parser.
"""

import html
import logging
import re
from pathlib import Path
from urllib.parse import unquote, urlsplit

from markdown.extensions.toc import nest_toc_tokens
from markdown_it import MarkdownIt
from mkdocs.structure.files import File
from mkdocs.structure.toc import get_toc

HERE = Path(__file__).resolve().parent
ROOT = HERE.parents[2]
DOCS = ROOT / "docs"
OUTPUT = ROOT / "target/site"
LOG = logging.getLogger("mkdocs.hooks")
PARSER = MarkdownIt("commonmark").enable(["table", "strikethrough"])
LINK_ATTRIBUTES = {"link_open": "href", "image": "src"}


def on_config(config):
    """Adds a menu for each section of the index, with the pages that the section links to."""
    config["nav"] = [{"Contents": "README.md"}]
    for section in re.split(r"(?m)^## ", (DOCS / "README.md").read_text("utf-8"))[1:]:
        paths = dict.fromkeys(url.path for _, url in relative_links(PARSER.parse(section)))
        pages = [path for path in paths if path.endswith(".md") and not path.startswith("..")]
        config["nav"].append({section.splitlines()[0]: pages})


def on_files(files, config):
    """Adds the scripts and styles, and a copy of each file or directory outside docs/ that a page links to."""
    assets = (HERE / "site.css", HERE / "diagrams.js", OUTPUT / "mermaid.min.js")
    sources = {f"assets/{path.name}": path for path in assets}
    for page in files.documentation_pages():
        for _, url in relative_links(PARSER.parse(Path(page.abs_src_path).read_text("utf-8"))):
            target = target_of(url, page)
            if is_outside_docs(target):
                sources.update(copies(target))
    for name, source in sources.items():
        file = File(name, config["docs_dir"], config["site_dir"], use_directory_urls=False)
        file.abs_src_path = str(source)
        files.append(file)


def on_page_markdown(markdown, **_):
    """Leaves nothing for MkDocs' own parser."""
    return ""


def on_page_content(content, page, files, **_):
    tokens = PARSER.parse(Path(page.file.abs_src_path).read_text("utf-8"))
    page.toc = get_toc(nest_toc_tokens(add_anchors(tokens)))
    for token, url in relative_links(tokens):
        target = target_of(url, page.file)
        file = files.get_file_from_path(name_on_site(target)) if target.is_relative_to(ROOT) else None
        if file:
            address = url._replace(path=file.url_relative_to(page.file)).geturl()
            token.attrSet(LINK_ATTRIBUTES[token.type], address)
        else:
            LOG.warning("%s links to %s, which does not exist", page.file.src_uri, url.path)
    return PARSER.renderer.render(tokens, PARSER.options, {})


def add_anchors(tokens):
    """Gives each heading the anchor that GitHub gives it, and returns the headings. LinksTest has the same rules."""
    headings = {}
    for index, token in enumerate(tokens):
        if token.type == "heading_open":
            title = "".join(child.content for child in tokens[index + 1].children)
            base = re.sub(r"[^\w -]", "", title.lower()).replace(" ", "-")
            anchor, repeat = base, 0
            while anchor in headings:
                repeat += 1
                anchor = f"{base}-{repeat}"
            token.attrSet("id", anchor)
            headings[anchor] = {"level": int(token.tag[1]), "id": anchor, "name": html.escape(title, quote=False)}
    return list(headings.values())


def relative_links(tokens):
    """Yields the token and the parsed URL of each link or image that has a relative path."""
    for block in tokens:
        for token in block.children or []:
            if token.type in LINK_ATTRIBUTES:
                url = urlsplit(token.attrGet(LINK_ATTRIBUTES[token.type]))
                if url.path and not url.scheme and not url.netloc:
                    yield token, url


def target_of(url, page):
    return (Path(page.abs_src_path).parent / unquote(url.path)).resolve()


def is_outside_docs(path):
    return path.exists() and path.is_relative_to(ROOT) and not path.is_relative_to(DOCS)


def name_on_site(path):
    """Outside docs/, a directory becomes a listing, and a file gets the suffix .txt so that browsers display it."""
    if path.is_relative_to(DOCS):
        return path.relative_to(DOCS).as_posix()
    return "source/" + path.relative_to(ROOT).as_posix() + ("/index.html" if path.is_dir() else ".txt")


def copies(source):
    """Returns the files that represent a file or a directory, by their names on the site."""
    if source.is_file():
        return {name_on_site(source): source}
    paths = sorted(path for path in source.rglob("*") if "target" not in path.relative_to(ROOT).parts)
    files = [path for path in paths if path.is_file()]
    names = [html.escape(path.relative_to(source).as_posix()) for path in files]
    items = "".join(f'<li><a href="{name}.txt">{name}</a></li>\n' for name in names)
    title = html.escape(source.relative_to(ROOT).as_posix())
    listing = OUTPUT / name_on_site(source)
    listing.parent.mkdir(parents=True, exist_ok=True)
    listing.write_text(f"<!doctype html>\n<title>{title}</title>\n<h1>{title}</h1>\n<ul>\n{items}</ul>\n", "utf-8")
    return {name_on_site(source): listing} | {name_on_site(path): path for path in files}
