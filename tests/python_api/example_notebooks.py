"""Executes the notebooks in docs/examples in a kernel of this interpreter."""

import asyncio
import os
from pathlib import Path
from tempfile import TemporaryDirectory

import nbformat
from jupyter_client import AsyncKernelManager
from jupyter_client.kernelspec import KernelSpecManager
from nbclient import NotebookClient

ROOT = Path(__file__).resolve().parents[2]
EXAMPLES = ROOT / "docs" / "examples"


def executed(name: str) -> dict[str, dict[str, str]]:
    """The result of each cell by its id, as {MIME type: text}. Fails if a cell raises, warns or prints."""
    notebook = nbformat.read(EXAMPLES / f"{name}.ipynb", as_version=4)
    with TemporaryDirectory() as folder:
        kernels = AsyncKernelManager(kernel_spec_manager=KernelSpecManager(kernel_dirs=[]), transport="ipc", ip=f"{folder}/kernel")
        environment = {key: value for key, value in os.environ.items() if not key.startswith(("DJANGO_", "PYTEST_"))}
        environment |= {"PYTHONPATH": str(ROOT), "IPYTHONDIR": folder, "TMPDIR": folder}
        execution = NotebookClient(notebook, kernels, timeout=600).async_execute(env=environment, cwd=folder, cleanup_kc=True)
        asyncio.run(execution)
    outputs = [(cell.id, output) for cell in notebook.cells for output in cell.get("outputs", ())]
    assert [output for _id, output in outputs if output.output_type != "execute_result"] == []
    return {cell: output.data for cell, output in outputs}
