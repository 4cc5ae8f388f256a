"""Live lessons: the join page, and the websocket handling for teachers and followers."""
