"""Where the course's links lead: to this server's pages, or to the files of the static site."""

from django.urls import reverse


class ServerLinks:
    """The URLs on a server."""

    layout = "base.html"
    static = False

    def overview(self) -> str:
        """The course's first page."""
        return reverse("learn")

    def glossary(self) -> str:
        """The list of all concepts."""
        return reverse("learn-glossary")

    def concept(self, key: str) -> str:
        """The page of a concept or an exercise."""
        return reverse("learn-concept", args=[key])

    def stage(self, concept: str, _scenario: str) -> str:
        """Opens a scenario from a concept's page. On a server, this is the target of a form."""
        return reverse("learn-start", args=[concept])

    def challenge(self, key: str) -> str:
        """A challenge."""
        return reverse("challenge", args=[key])

    def draw(self) -> str:
        """The workbench."""
        return reverse("draw")

    def trace(self, concept: str, lane: int, name: str) -> str:
        """The trace of a lane of a live picture. `name` changes with its content."""
        return f"{reverse('learn-trace', args=[concept, lane])}?v={name}"


class SiteLinks(ServerLinks):
    """Relative URLs. All pages of a language are in one folder, so the site works under any path."""

    layout = "course/site_base.html"
    static = True

    def overview(self) -> str:
        """The course's first page."""
        return "index.html"

    def glossary(self) -> str:
        """The list of all concepts."""
        return "glossary.html"

    def concept(self, key: str) -> str:
        """The page of a concept or an exercise."""
        return f"concept-{key}.html"

    def stage(self, _concept: str, scenario: str) -> str:
        """A scenario's stage."""
        return f"scenario-{scenario}.html"

    def challenge(self, _key: str) -> str:
        """The page that says how to get a server."""
        return "server.html"

    def draw(self) -> str:
        """The page that says how to get a server."""
        return "server.html"

    def trace(self, _concept: str, _lane: int, name: str) -> str:
        """The file of a trace."""
        return f"../traces/{name}.bin"
