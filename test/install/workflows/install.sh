#!/usr/bin/env bash
# Gets actionlint, and the shellcheck that it calls, from conda-forge into the folder that workflows.test.ts names.
# Fails without micromamba, and the job is then counted as skipped.
tools=$HOME/.cache/distlab-actionlint
[ -x "$tools/bin/actionlint" ] && exit
command -v micromamba >/dev/null || exit 1
micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge actionlint=1.7 shellcheck
