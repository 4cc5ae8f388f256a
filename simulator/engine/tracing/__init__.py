"""What the actor kernel writes into a trace beyond its plain rows.

After an event, usual_changes.py and field_values.py find the fields that changed, and field_diff.py reduces a change to a diff.
recorded_words.py and fast_json.py turn rows into the bytes of the digest. gauge_log.py, display_log.py and narration.py add what only a
viewer needs, which is not part of the digest.
"""
