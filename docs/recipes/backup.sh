#!/bin/sh
# Copies a collector's folder into a new one, also while the collector runs:
#
#   sh backup.sh messages backups/2026-11-27
set -eu
data=$1
backup=${2%/}
partial=$backup.partial

fail() { echo "backup.sh: $*" >&2; exit 1; }
[ -d "$data" ] && [ -r "$data" ] || fail "$data is not a folder that this user can read"
[ ! -e "$backup" ] || fail "$backup exists already"
rm -rf "$partial"
mkdir -p "$partial"

# A day that is still written has a log beside it. The two fit together if the day's own file is the
# same after both are copied.
copy_open_day() {
  rm -f "$partial/${1##*/}" "$partial/${1##*/}".wal*
  [ ! -e "$1" ] || { cp -p "$1"* "$partial" && cmp "$1" "$partial/${1##*/}"; }
}

# These files never change in place, but one may expire meanwhile.
copy_other() {
  [ ! -e "$1" ] || cp -RLp "$1" "$partial"
}

retry() {
  for _ in 1 2 3 4 5 6 7 8 9 10; do
    problem=$("$@" 2>&1) && return
    sleep 1
  done
  fail "$problem"
}

# A store's place in its topic comes before the days, so that it is never ahead of them.
retry copy_other "$data/topic-position.txt"
# Open days come next: one that is packed meanwhile is then in the folders of its products.
for day in "$data"/*.duckdb; do
  retry copy_open_day "$day"
done
for other in "$data"/*; do
  case ${other##*/} in
    *.damaged*) retry copy_other "$other" ;;
    *.duckdb* | lost+found | topic-position.txt) ;;
    *) retry copy_other "$other" ;;
  esac
done
mv "$partial" "$backup"
