#!/usr/bin/env bash
# Packs and checks the extension for VS Code, and tries the manual's lines in a real Neovim. Without
# Neovim 0.11 or newer, it installs the one of conda-forge into .whitewater/, which needs micromamba.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/../.."

has_neovim() {
  nvim --clean --headless -c 'if !has("nvim-0.11") | cquit | endif' -c quit 2>/dev/null
}

PATH=$PWD/.whitewater/neovim/bin:$PATH
if ! has_neovim; then
  if ! command -v micromamba >/dev/null; then
    echo 'integrations/editors/check.sh: install Neovim 0.11 or newer, or micromamba' >&2
    exit 2
  fi
  micromamba create --quiet --yes --prefix "$PWD/.whitewater/neovim" --channel conda-forge 'nvim>=0.11'
  hash -r
fi

npm run -s vscode
node node_modules/typescript/bin/tsc -p integrations/editors/vscode
npm run -s build:command
node --test-reporter=spec test/editors/check.ts
