// Sends a reader of the static site to the pages in their language.
// A classic script, so that it also runs from a disk.
location.replace(
  `${/^zh/i.test(navigator.language) ? "zh-hans" : "en"}/${document.currentScript.dataset.first}`,
);
