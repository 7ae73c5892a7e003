#!/usr/bin/env bash
# Gets what test/install/hub/ needs from conda-forge, into the folder that tools.ts names. Fails without micromamba.
tools=${DISTLAB_HUB_TOOLS:-/tmp/distlab-hub}
[ -x "$tools/bin/jupyterhub" ] && [ -x "$tools/bin/nbgrader" ] && exit
micromamba create --yes --quiet --prefix "$tools" --override-channels --channel conda-forge \
  python=3.12 jupyterlab=4.6.4 jupyterlab_widgets=3.0 jupyterhub-base=5.4 configurable-http-proxy nbgrader=0.9.5 \
  jupyter-server-proxy=4.4
