"""What a player sees of a challenge, on a server and in the browser."""
