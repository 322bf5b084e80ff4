#!/bin/sh
# Makes a Debian package of the agent, for all machines of your organization:
#
#   sh debian-package.sh usage-telemetry-agent.jar 1.10.0 [policy.properties]
set -eu
jar=$1
# For Debian, 1.0.0-rc.2 comes after 1.0.0, and 1.0.0~rc.2 before it.
version=$(printf %s "$2" | sed -E 's/-(alpha|beta|rc|SNAPSHOT)/~\1/g')
policy=${3:-}

# dpkg-deb refuses folders that are root's alone.
umask 022

root=$(mktemp -d)
trap 'rm -rf "$root"' EXIT
chmod 755 "$root"
mkdir "$root/DEBIAN"
cat >"$root/DEBIAN/control" <<END
Package: usage-telemetry-agent
Version: $version
Architecture: all
Maintainer: ${DEBEMAIL:-root@localhost}
Section: java
Priority: optional
Description: usage telemetry of JVM servers
 Attach it with JAVA_TOOL_OPTIONS=-javaagent:/usr/share/java/usage-telemetry-agent.jar
END
install -D -m 644 "$jar" "$root/usr/share/java/usage-telemetry-agent.jar"

# The agent stays off where a server's user may not look into this folder.
install -d -m 755 "$root/etc/usage-telemetry"
if [ -n "$policy" ]; then
  install -m 644 "$policy" "$root/etc/usage-telemetry/policy.properties"
  echo /etc/usage-telemetry/policy.properties >"$root/DEBIAN/conffiles"
fi
dpkg-deb --root-owner-group --build "$root" .
