"""A script for `page.evaluate` that calls a function of one of the product's modules."""

ASK = """async ([module, name, ...given]) => (await import(`/static/distviz/${module}`))[name](...given)"""
