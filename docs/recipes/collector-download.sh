#!/bin/sh
# Downloads advisories and ends of support into a folder, for --advisories and --versions:
#
#   sh collector-download.sh downloads          once; fails only if a file is missing afterward
#   sh collector-download.sh downloads 21600    every six hours, until it is stopped
#
# To use a mirror, set ADVISORIES_URL and SUPPORT_URL.
set -eu
folder=$1

# The collector never sees half a file, and a failed download leaves the last one.
fetch() {
  if curl --fail --silent --show-error --location --max-time 600 --output "$folder/.$1" "$2"; then
    mv "$folder/.$1" "$folder/$1"
  fi
  [ -s "$folder/$1" ]
}

fetch_both() {
  fetch all.zip "${ADVISORIES_URL:-https://osv-vulnerabilities.storage.googleapis.com/Maven/all.zip}"
  fetch support.json "${SUPPORT_URL:-https://endoflife.date/api/v1/products/full}"
}

mkdir -p "$folder"
if [ $# -eq 1 ]; then
  fetch_both
  exit
fi
# As a container's first process, a shell would ignore the signal to stop.
trap 'exit 0' TERM
while true; do
  sleep "$2" &
  wait $!
  fetch_both
done
