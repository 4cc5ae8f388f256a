"""The WebSocket: it streams segments and the results of studies (studies.py) to the browser, and receives actions.

routing.py checks the origin and the session, and consumer.py serves one browser, whose messages messages.py validates. The consumer is
plain ASGI, because Channels' consumers cost a task and a thread hop for each message. It handles closing and cleanup itself.
editor.py is a second socket, for the page "Test a config".

For each watched run it keeps a subscription, whose send window chooses the next segment: the one needed first, none that the browser
holds, and at most four unacknowledged. Workers announce only segment counts, and the data comes from the database.

One process serves a whole class, so all its sockets share their work (shared_state.py), and a branch costs little more than a viewer:

- Segments are cached by the run that stores them, which identical branches share, and are read ahead (frames.py).
- Watched runs are refreshed in one query for all sockets (snapshots.py). A segment is sent only if the viewer's permission was checked
  within two seconds. These queries bypass the ORM's compiler, in threads that keep their connections (database_threads.py).
- Simultaneous actions on the same runs share a transaction, in which identical branches are copied (action_batches.py). While many
  actions wait, other streams get one segment a second and whatever their viewer asks for.
- Only a few sockets send in each iteration of the event loop, because a page needs about ten iterations.
"""
