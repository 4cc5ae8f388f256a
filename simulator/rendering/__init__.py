"""How texts and colours reach a reader, in every interface.

told.py and words.py translate texts. markup.py, printable.py and spreadsheet.py keep a user's text inert in HTML, in a terminal and in
CSV. series_colours.py reads the colours from the stylesheets, which static_files.py finds.
"""
