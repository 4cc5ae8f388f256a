"""The websocket: it streams segments to the browser and receives actions."""
