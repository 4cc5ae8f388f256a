"""The parts of a hunt of a program.

Each seed draws its own options (space.py), and a nemesis (guided_nemesis.py) aims faults (episodes.py) at what the nodes have just sent
(traffic.py). The faults are ordinary actions, so a failing seed is a test with a fixed schedule that needs none of this code to repeat.
seeds.py runs one seed and rules out failures that the hunt's own choices explain, and shrinking.py minimises the others.
"""
