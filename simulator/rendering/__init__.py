"""How texts and colours reach a reader, in every interface.

told.py and words.py translate texts. pages.py renders HTML templates, and charts.py SVG charts. printable.py and spreadsheet.py keep a
user's text inert in a terminal and in CSV. series_colours.py reads the colours from the stylesheets, which static_files.py finds.
"""
