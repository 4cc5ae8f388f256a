// Explains why the static site does not play from a disk, where browsers refuse modules.
// This is a classic script for that reason.
document.getElementById("from-disk").hidden = location.protocol !== "file:";
