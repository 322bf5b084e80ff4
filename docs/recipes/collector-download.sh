#!/bin/sh
# Downloads advisories and ends of support into a folder, for --advisories and --versions:
#
#   sh collector-download.sh downloads          once; fails only if a file is missing afterward
#   sh collector-download.sh downloads 21600    every six hours, until it is stopped
#
# To use a mirror, set ADVISORIES_URL and SUPPORT_URL.
set -eu
folder=$1

# A proxy or a mirror may answer with a page of its own or with half a file, and still say 200. The
# collector would refuse to start with that. Images of Java lack unzip and jq, so these two checks
# look at the outline of a file, and read all of it only where those programs are installed.
is_export() {
  # A zip ends with its list of files and a closing record of 22 bytes, and at most a comment.
  tail -c 65557 "$1" | LC_ALL=C grep -aq "$(printf 'PK\005\006')" &&
    tail -c 65557 "$1" | LC_ALL=C grep -aq '\.json' &&
    { ! command -v unzip || unzip -tq "$1"; }
}

is_support() {
  tr -d ' \t\r\n' <"$1" | LC_ALL=C grep -aqF '"releases":[{' &&
    [ "$(tr -d ' \t\r\n' <"$1" | tail -c 1)" = '}' ] &&
    { ! command -v jq || jq empty "$1"; }
}

# fetch FILE URL CHECK: replaces the file in one step, and only with a download that passes the check.
fetch() {
  if curl --fail --silent --show-error --location --max-time 600 --output "$folder/.$1" "$2"; then
    if "$3" "$folder/.$1" >/dev/null 2>&1; then
      mv "$folder/.$1" "$folder/$1"
    else
      echo "collector-download.sh: the download is not a valid $1, so it is discarded" >&2
    fi
  fi
  rm -f "$folder/.$1"
}

fetch_both() {
  fetch all.zip "${ADVISORIES_URL:-https://osv-vulnerabilities.storage.googleapis.com/Maven/all.zip}" is_export
  fetch support.json "${SUPPORT_URL:-https://endoflife.date/api/v1/products/full}" is_support
}

mkdir -p "$folder"
if [ $# -eq 1 ]; then
  fetch_both
  [ -s "$folder/all.zip" ] && [ -s "$folder/support.json" ]
  exit
fi
# As a container's first process, a shell would ignore the signal to stop.
trap 'exit 0' TERM
while true; do
  sleep "$2" &
  wait $!
  fetch_both
done
