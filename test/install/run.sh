#!/usr/bin/env bash
# Installs Stemma outside the checkout, from a tarball (the working tree) and from a git URL (the last commit), and does
# the main job with each: as a command, as a server, and from a TypeScript program. Needs the npm registry or its cache.
# Usage: run.sh [TARBALL]   without a tarball, runs `npm pack`, which builds `dist` again
set -euo pipefail
root=$(cd "$(dirname "$0")/../.." && pwd)
packed=${1:+$(realpath "$1")}
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
unset "${!STEMMA_@}" npm_config_local_prefix
export STEMMA_OFFLINE=1 npm_config_prefer_offline=true npm_config_audit=false npm_config_fund=false
# As on Windows, where git writes CRLF unless .gitattributes says otherwise.
export GIT_CONFIG_PARAMETERS="'core.autocrlf=true'"

# prints PATTERN COMMAND…
prints() {
  local output
  output=$("${@:2}")
  grep -q "$1" <<<"$output" || { echo "\"${*:2}\" does not print \"$1\": $output"; return 1; }
}

# install_and_use NAME PACKAGE
install_and_use() {
  mkdir "$work/$1"
  cd "$work/$1"
  cp "$root"/test/install/{program.ts,served.mjs} "$root/docs/examples/reading-list.md" .
  echo '{ "private": true, "type": "module" }' >package.json
  npm install "$2"
  if grep -rlI $'\r' node_modules/stemma/{cli,data}; then echo 'These files have CRLF.'; return 1; fi

  export STEMMA_HOME=$PWD/home
  local stemma=node_modules/.bin/stemma
  prints 'found' $stemma ingest reading-list.md
  prints 'Cassandra\|Bigtable' $stemma ask 'what builds on The Google File System?'
  prints '^@inproceedings{ongaro2014' $stemma export --ids Raft
  node served.mjs
  "$root/node_modules/.bin/tsc" --strict --module nodenext --target es2022 --skipLibCheck false --skipDefaultLibCheck program.ts
  prints '^@.*{lamport' node program.js
}

(install_and_use git "git+file://$root#$(git -C "$root" rev-parse HEAD)") >"$work/git.log" 2>&1 &
git=$!
(
  cd "$root"
  if [ -n "$packed" ]; then cp "$packed" "$work"; else npm pack --loglevel=warn --pack-destination "$work"; fi
  install_and_use tarball "$work"/stemma-*.tgz
) >"$work/tarball.log" 2>&1 &
tarball=$!

status=0
for name in tarball git; do
  if wait "${!name}"; then
    echo "The install from $name works."
  else
    cat "$work/$name.log"
    echo "The install from $name failed."
    status=1
  fi
done
exit $status
