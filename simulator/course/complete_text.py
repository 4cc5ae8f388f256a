"""Writes a built-in translation as a complete file, for a teacher who may keep only that language."""

import json
from pathlib import Path

import yaml

from simulator.course.errors import FieldPath
from simulator.course.outline import FIGURE, Outline, YamlBlock, read_outline
from simulator.course.parser import chapter_and_language, read_lesson
from simulator.course.translations import Texts, find_texts, read_translation

Edit = tuple[int, int, str]
"""The start and end of a piece of text, and its replacement."""


def complete_text(path: Path) -> str:
    """The lesson of a UTF-8 file, as a file that needs no other. Figures keep the original's layout and comments. Raises LessonError."""
    lesson = read_lesson(path)
    if not lesson.original_file:
        return path.read_text(encoding="utf-8")
    original, own = _outline(Path(lesson.original_file)), _outline(path)
    translation = read_translation(own)

    lines = list(own.lines)
    for source, section in reversed(list(zip(original.sections, own.sections, strict=True))):  # last first, so that spans stay valid
        span = section.block.span
        lines[span.start - 1] = f"```yaml {FIGURE}"
        lines[span] = [_translate_yaml(original, source.block, translation.texts[section.key])]
    front_matter = _translate_yaml(original, original.front_matter, translation.header.texts)
    lines[own.front_matter.span] = [_with_names(front_matter, lesson.header.names)]
    return "\n".join(lines)


def _outline(path: Path) -> Outline:
    return read_outline(path.read_text(encoding="utf-8"), str(path), *chapter_and_language(str(path)))


def _translate_yaml(original: Outline, block: YamlBlock, texts: Texts) -> str:
    source = "\n".join(original.lines[block.span])
    root = yaml.compose(source, yaml.BaseLoader)
    edits = [_edit(source, _find_node(root, path), _scalar(texts[text])) for path, text in find_texts(block.value) if text in texts]
    return _apply(source, edits)


def _with_names(front_matter: str, names: dict[str, str]) -> str:
    """All names are written anew, because a translation may have more than its original."""
    if not names:
        return front_matter
    field = "\n".join(["names:", *(f"  {_scalar(name)}: {_scalar(shown)}" for name, shown in names.items())])
    for key, value in yaml.compose(front_matter, yaml.BaseLoader).value:
        if key.value == "names":
            _start, end, _field = _edit(front_matter, value, field)
            return _apply(front_matter, [(key.start_mark.index, end, field)])
    return f"{front_matter}\n{field}"


def _find_node(node: yaml.Node, path: FieldPath) -> yaml.Node:
    """The scalar of the text at `path`: a value, or the key of a claim."""
    key = node
    for name in path:
        if isinstance(node, yaml.SequenceNode):
            node = node.value[int(name)]
        else:
            key, node = next(pair for pair in node.value if pair[0].value == name)
    return key if path[0] == "claims" else node


def _edit(source: str, node: yaml.Node, replacement: str) -> Edit:
    """A node in block style includes the line breaks after it, which must stay."""
    start = node.start_mark.index
    return start, start + len(source[start : node.end_mark.index].rstrip()), replacement


def _apply(source: str, edits: list[Edit]) -> str:
    for start, end, replacement in sorted(edits, reverse=True):
        source = source[:start] + replacement + source[end:]
    return source


def _scalar(text: str) -> str:
    """`text` for any position in YAML, in quotes only if it needs them."""
    is_plain = text == text.strip() and text[:1].isalpha() and not set(text) & set(",:#?[]{}\n")
    is_constant = text.lower() in ("true", "false", "null")
    return text if is_plain and not is_constant else json.dumps(text, ensure_ascii=False)
