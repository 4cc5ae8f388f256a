"""MQTT 3.1.1 and 5.0 (OASIS, 2014 and 2019), as functions of a node and one of its sessions.

spool      message queues and drop policies                   session   the state of one side of a session and its connection
delivery   QoS 0, 1 and 2, the same in both directions        client    connecting, keep-alive, reconnecting
broker     sessions, subscriptions, retained messages, wills  elision   when pings are computed instead of sent
pings      the computed keep-alive timers                     options   settings of connections and sessions
state      the fields of a node, and its role's hooks
"""
