#!/usr/bin/env bash
# Gets what test/install/windows/ needs, from Debian's packages: Wine, and the tools that make a small library for it.
# Fails where this cannot be had.
packages=(wine wine64 binutils-mingw-w64-x86-64)
dpkg -s "${packages[@]}" >/dev/null 2>&1 && exit
apt-get update -qq
DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${packages[@]}" >/dev/null
