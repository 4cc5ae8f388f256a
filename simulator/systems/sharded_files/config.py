"""The options of a distributed file system, each default with its source: what all designs share, and the design."""

from typing import Annotated, Literal, Union

from pydantic import Field, model_validator

from simulator.engine.words import N_
from simulator.parts.options import CHOSEN, ActorConfig, Option, quantity
from simulator.systems.sharded_files.designs import design_of, designs, mapped


class ConstantSize(Option, title=N_("Constant")):
    __doc__ = N_("All files have the same size.")

    law: Literal["constant"] = "constant"
    mb: float = quantity(200.0, N_("Size"), "MB", ge=0.001, le=1_000_000)


class ExponentialSize(Option, title=N_("Exponential")):
    __doc__ = N_("Many small files, few large ones.")

    law: Literal["exponential"] = "exponential"
    mean_mb: float = quantity(200.0, N_("Mean"), "MB", ge=0.001, le=1_000_000)


class ParetoSize(Option, title=N_("Bounded Pareto")):
    __doc__ = N_("Most files are small and most bytes are in large ones, as in real file systems.")

    law: Literal["pareto"] = "pareto"
    least_mb: float = quantity(16.0, N_("Minimum size"), "MB", ge=0.001, le=1_000_000)
    most_mb: float = quantity(2048.0, N_("Maximum size"), "MB", ge=0.001, le=1_000_000)
    alpha: float = quantity(1.1, N_("Exponent"), ge=0.1, le=10, about=N_("Smaller values give a heavier tail."))

    @model_validator(mode="after")
    def _largest_is_larger(self):
        if self.most_mb < self.least_mb:
            raise ValueError(N_("The maximum size must not be less than the minimum."))
        return self


FileSize = Annotated[Union[ConstantSize, ExponentialSize, ParetoSize], Field(discriminator="law")]
Chosen = Annotated[Union[tuple(one.options for one in designs().values())], Field(discriminator="name")]


class Mix(Option, title=N_("Workload")):
    __doc__ = N_("Relative frequency of each operation. The weights need not add up to 1.")

    create: float = quantity(0.1, N_("Create"), ge=0, le=1000, about=N_("Writes a new file."))
    write: float = quantity(0.1, N_("Write"), ge=0, le=1000, about=N_("Overwrites an existing file."))
    append: float = quantity(0.1, N_("Append"), ge=0, le=1000, about=N_("Adds data to the end of a file."))
    read: float = quantity(0.6, N_("Read"), ge=0, le=1000, about=N_("Reads a whole file."))
    delete: float = quantity(0.1, N_("Delete"), ge=0, le=1000, about=N_("A client deletes only files that it created."))


class Config(ActorConfig, title=N_("Distributed file system")):
    __doc__ = N_("Files split into blocks and replicated across nodes and racks, and the clients that use them.")

    design: Chosen = Field(next(iter(designs().values())).options(), title=N_("Design"), json_schema_extra={"unit": "", "source": CHOSEN},
                           description=N_("How files are split, and how blocks are placed and re-replicated."))
    racks: int = quantity(3, N_("Racks"), ge=1, le=1000)
    nodes_per_rack: int = quantity(4, N_("Nodes per rack"), ge=1, le=1000)
    capacity_gb: float = quantity(20.0, N_("Node capacity"), "GB", ge=0.001, le=1_000_000)
    files: int = quantity(12, N_("Initial files"), ge=0, le=10_000_000, advertised=500_000,
                          about=N_("Files that exist when the run begins."))
    size: FileSize = Field(ExponentialSize(), title=N_("File size"), json_schema_extra={"unit": "", "source": CHOSEN},
                           description=N_("Applies to the initial files and to files that clients write."))
    append_mb: float = quantity(32.0, N_("Append size"), "MB", when="think_ms!=null & mix.append", ge=0.001, le=1_000_000)
    clients: int = quantity(3, N_("Clients"), ge=0, le=500)
    think_ms: float | None = quantity(1000.0, N_("Mean time between operations"), "ms", ge=0.01, le=86_400_000, about=N_(
        "Think time between operations, exponentially distributed. Empty: clients send requests only when an action triggers them."))
    mix: Mix = Field(Mix(), title=N_("Workload"), json_schema_extra={"unit": "", "source": CHOSEN, "when": "think_ms!=null"},
                     description=N_("Relative frequency of each operation. The weights need not add up to 1."))
    client_timeout_ms: float = quantity(60_000.0, N_("Client deadline"), "ms", ge=1, le=86_400_000, source=(
        "hdfs-default.xml, dfs.client.socket-timeout: 60 s"), about=N_("How long a client waits for each response."))
    network_mb_s: float = quantity(125.0, N_("Network bandwidth per node"), "MB/s", ge=0.001, le=1_000_000, about=N_(
        "Applies to file contents, in each direction. Control messages use no bandwidth."), source=N_("1 Gbit/s Ethernet"))
    disk_mb_s: float = quantity(100.0, N_("Disk bandwidth per node"), "MB/s", when="design.name=hdfs", ge=0.001, le=1_000_000)
    faulty: Literal["none", *mapped("twins")] = quantity(
        "none", N_("Planted bug"), about=N_("Disables one of the protocol's rules. Each planted bug applies only to certain designs."))

    @model_validator(mode="after")
    def _options_go_together(self):
        design_of(self).check(self)
        return self
