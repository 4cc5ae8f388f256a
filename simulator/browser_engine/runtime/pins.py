"""The third-party packages of the browser's runtime, as their makers publish them."""

from dataclasses import dataclass

PYTHON = "3.14"


@dataclass(frozen=True, slots=True)
class Pin:
    """An npm package or a wheel, with the hash that it must have."""

    file: str
    sha256: str

    @property
    def name(self) -> str:
        """The package's name in its registry."""
        return self.file.split("-")[0].replace("_", "-")

    @property
    def platform(self) -> str:
        """The platform tag of a wheel."""
        return self.file.removesuffix(".whl").split("-")[-1]

    @property
    def version(self) -> str:
        """The package's version."""
        return self.file.removesuffix(".tgz").split("-")[1]


PYODIDE = Pin("pyodide-314.0.8.tgz", "9a52704e0ae5b07aaacb8e4fed9f1658e8024694a078695ea45ac79dee4cefcb")

LIBRARIES = (
    Pin("annotated_types-0.8.0-py3-none-any.whl", "f072f4d804ea359e4eaf198b1af7a8b0943881a87f31bb764f8bf219bb9419e0"),
    # MarkupSafe has no wheel for WebAssembly. Without its compiled module, it uses its own implementation in Python.
    Pin("markupsafe-3.0.4-cp314-cp314-musllinux_1_2_x86_64.whl", "0d9c47709875fdb321452056622e930c52afbc07a7d780762fbb8b4d91ce6fa4"),
    Pin("msgpack-1.2.4-cp314-cp314-pyemscripten_2026_0_wasm32.whl", "06a0657a4110d563255006b7cb7147432f67827144e429c2cdb1c967548d1817"),
    Pin("pydantic-2.14.0-py3-none-any.whl", "15fab1bea6f1dc5003b54fc2ecab230c1fd1dbade2acd4addc52d81e32416d4b"),
    Pin(
        "pydantic_core-2.50.0-cp314-cp314-pyemscripten_2026_0_wasm32.whl",
        "ab3f95f737fc1b258b8210308fc02ce1442cf5950cf6d30b09ad89ab9e8afebd",
    ),
    Pin("typing_extensions-4.16.0-py3-none-any.whl", "481caa481374e813c1b176ada14e97f1f67a4539ce9cfeb3f350d78d6370c2e8"),
    Pin("typing_inspection-0.4.5-py3-none-any.whl", "bc210535442b39e1bf2805e0c7a17dfd6a4ace760c84c7f7d16245d23a6b1c39"),
)
"""These have the versions of requirements.txt."""

JINJA = Pin("jinja2-3.1.6-py3-none-any.whl", "85ece4451f492d0c13c5dd7c13a64681a86afae63a5f347908daf103ce6d2f67")
"""It has the version of requirements.txt too, but is downloaded only with the studies or for the first HTML file."""

NUMPY = Pin("numpy-2.6.0-cp314-cp314-pyemscripten_2026_0_wasm32.whl", "25d2d483a1f15de63ea4a840f2ba0995bcf6e752a51394d67d3460632022a7fc")
"""Newer than in requirements.txt, whose version has no WebAssembly wheel."""

EDITOR_LIBRARIES = (
    Pin("chardet-7.9.0-py3-none-any.whl", "63cb7605417504dbe3bd9cf324234fbe488b743203c7c56c210d7680ab80b2c5"),
    # PyYAML has no wheel for WebAssembly either. The importers use only its implementation in Python.
    Pin("pyyaml-6.0.5-cp314-cp314-musllinux_1_2_x86_64.whl", "3d5946ea0489776e7c869b0e3a4c844fcc8526700e57a5282d65303ac1cfada0"),
)
"""The importers need them, so only the page "Test a config" downloads them. They have the versions of requirements.txt."""

WHEELS = (*LIBRARIES, JINJA, NUMPY, *EDITOR_LIBRARIES)
PINS = (PYODIDE, *WHEELS)
