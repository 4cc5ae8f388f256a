"""The starter kits for node programs, and the exercises of the course's last chapter. Nothing here starts a program."""
