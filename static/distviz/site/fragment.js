// Protects the run in the URL's fragment from the page's own links.

/**
 * The fragment holds the run, so a link within the page must not replace it, and the other
 * language needs it too.
 */
export function keepFragment() {
  document.addEventListener("click", followLink);
}

function followLink(event) {
  const link = event.target.closest?.("a[href]");
  if (link?.hreflang)
    link.href = `../${link.hreflang.toLowerCase()}/${location.pathname.split("/").at(-1)}${location.search}${location.hash}`;
  const target =
    link?.getAttribute("href").startsWith("#") && document.getElementById(link.hash.slice(1));
  if (!target || event.defaultPrevented) return;
  event.preventDefault();
  target.scrollIntoView();
  target.focus();
}
