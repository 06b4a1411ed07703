# Versions, paths, addresses and helpers for the scripts in this folder, which all source this file.
# shellcheck shell=bash disable=SC2034
set -euo pipefail

KUBERNETES=1.34.3 # one of the versions that dev/control-plane takes from conda-forge
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
DEV=${HERE%/*}
CACHE=${QUORATE_CLUSTER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-cluster} # binaries and images; never deleted
STATE=${QUORATE_CLUSTER_STATE:-/var/tmp/quorate-cluster}                        # data, logs and process ids; down --purge deletes it
RUN=/run/quorate-cluster
BIN=$CACHE/bin
CGROUP=quorate-cluster

# Everything runs in one network namespace that has no connection to the outside.
NETNS=quorate
NODE_IP=10.219.0.1
POD_NET=10.220.0.0/16
POD_GATEWAY=10.220.0.1 # also the address of the DNS server
SERVICE_NET=10.221.0.0/16
KUBECONFIG_ADMIN=$STATE/admin.kubeconfig

say() { printf '%s\n' "$*" >&2; }
die() {
  say "dev/node/${0##*/}: $*"
  exit 1
}
inside() { nsenter --net="/run/netns/$NETNS" "$@"; }
ctr_() { ctr --address "$RUN/containerd.sock" --namespace k8s.io "$@"; }
is_up() { [ -e "/run/netns/$NETNS" ] && [ "$(inside curl -sk -m 3 "https://$NODE_IP:6443/readyz" -H 'Authorization: Bearer admin' 2>/dev/null)" = ok ]; }
need_up() { is_up || die "the node is not running; start it with dev/node/up."; }
need_root() { [ "$(id -u)" = 0 ] || die "the test node needs root; run this as root in a disposable machine, or use dev/kind, which needs Docker."; }

# Prints the folder of a JDK of that major version.
jdk() {
  local home
  for home in /usr/lib/jvm/* "${JAVA_HOME:-}"; do
    if [ -x "$home/bin/jlink" ] && grep -qs "^JAVA_VERSION=\"$1\b" "$home/release"; then
      printf '%s\n' "$home"
      return
    fi
  done
  die "install a JDK $1 under /usr/lib/jvm; the images contain its runtime."
}
