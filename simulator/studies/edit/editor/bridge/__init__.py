"""The ways out of the editor: to a pool's stress test (strategies.py) and to the stage (lanes.py).

They only write requests, which static/distviz/editor/bridge.js sends to the ordinary REST routes. Those decide on ownership and limits.
"""
