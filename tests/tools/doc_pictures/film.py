"""An animation of a page, from screenshots. The product's own encoder writes the GIF."""

import base64

from tests.manual_pages import ROOT
from tests.tools.doc_pictures.visit import NAVIGATION, Visit

ENCODER = ROOT / "static/distviz/sharing"
ENCODE = """async (frames) => {
  const { Gif, UNCHANGED } = await import("/encoder/gif.js");
  const { Palette } = await import("/encoder/palette.js");
  const pictures = [];
  for (const [png] of frames) {
    const bitmap = await createImageBitmap(new Blob([Uint8Array.fromBase64(png)]));
    const context = new OffscreenCanvas(bitmap.width, bitmap.height).getContext("2d");
    context.drawImage(bitmap, 0, 0);
    pictures.push(context.getImageData(0, 0, bitmap.width, bitmap.height));
  }
  const palette = new Palette([], pictures, UNCHANGED);
  const gif = new Gif(pictures[0].width, pictures[0].height, palette.colours);
  pictures.forEach((picture, index) => gif.add(palette.indicesOf(picture), Math.round(100 * frames[index][1])));
  return new Uint8Array(await gif.done().arrayBuffer()).toBase64();
}"""


class Film:
    """The window below the navigation bar."""

    def __init__(self, visit: Visit, width: int, height: int) -> None:
        self._page, self._frames = visit.page, []
        self._clip = {"x": 0, "y": NAVIGATION, "width": width, "height": height}
        self._page.set_viewport_size({"width": width, "height": NAVIGATION + height})

    def shoot(self, seconds: float) -> None:
        """Add a frame that lasts so long."""
        self._frames.append((base64.b64encode(self._page.screenshot(clip=self._clip, caret="initial")).decode(), seconds))

    def encode(self) -> bytes:
        """The server has the encoder's modules only under hashed names."""
        self._page.route("**/encoder/*.js", lambda route: route.fulfill(path=ENCODER / route.request.url.rpartition("/")[2]))
        return base64.b64decode(self._page.evaluate(ENCODE, self._frames))
