# Publishes the interactive site (docs/guides/static-site.md). To turn it on, set Settings > Pages > Source to "GitHub Actions".
# The site appears after the next push to main, or after "Run workflow". Without that setting, nothing is exported.
name: Pages

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions: {}

concurrency:
  group: pages
  cancel-in-progress: false

jobs:
  setting:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    permissions:
      pages: read
    outputs:
      source: ${{ steps.pages.outputs.source }}
    steps:
      - id: pages
        name: Read the Pages setting
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          if ! source=$(gh api "repos/$GITHUB_REPOSITORY/pages" --jq .build_type 2>error.txt); then
            cat error.txt
            grep -qE 'HTTP 40[34]' error.txt || exit 1 # these mean that Pages is off or not allowed
            source=none
          fi
          echo "source=$source" >>"$GITHUB_OUTPUT"
          [ "$source" = workflow ] || echo "::notice::To publish the site, set Settings > Pages > Source to GitHub Actions."

  export:
    needs: setting
    if: needs.setting.outputs.source == 'workflow'
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-python@v6
        with:
          python-version: "3.11"
      - uses: actions/setup-node@v5
        with:
          node-version: 22
      - run: python -I distviz/install.py requirements.txt
        env:
          PYTHON: python3.11
      - run: .venv/bin/python -m distviz export-site "$RUNNER_TEMP/site" --interactive --source "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"
      - uses: actions/upload-pages-artifact@v5
        with:
          path: ${{ runner.temp }}/site

  publish:
    needs: export
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
