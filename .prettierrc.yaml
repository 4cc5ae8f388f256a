# `make format` applies this to the JavaScript that tests/lint_js.toml does not exempt.
printWidth: 100
# htm drops whitespace that contains a newline, so formatting html`` templates as HTML would remove spaces from the rendered text.
embeddedLanguageFormatting: "off"
