# Versions, paths, addresses and helpers for the scripts in this folder, which all source this file.
# shellcheck shell=bash disable=SC2034
set -euo pipefail

KUBERNETES=1.34.3 # one of the versions that dev/install/control-plane takes from conda-forge
HERE=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
DEV=${HERE%/*}
CACHE=${QUORATE_CLUSTER_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/quorate-cluster} # binaries and images; never deleted
STATE=${QUORATE_CLUSTER_STATE:-/var/tmp/quorate-cluster}                        # data, logs and process ids; down --purge deletes it
RUN=/run/quorate-cluster
BIN=$CACHE/bin
CGROUP=quorate-cluster
WORKERS=${QUORATE_WORKERS:-0} # with workers, the first node is only the control plane

# The first node runs in a network namespace that has no connection to the outside.
NODE=node
NODE_STATE=$STATE
NETNS=quorate
SWITCH=quorate-switch # the network namespace of the bridge between the nodes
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
in_switch() { nsenter --net="/run/netns/$SWITCH" "$@"; }
kube() { nsenter --net=/run/netns/quorate kubectl --kubeconfig "$KUBECONFIG_ADMIN" "$@"; }
ctr_() { ctr --address "$RUN/containerd.sock" --namespace k8s.io "$@"; }
is_up() { [ -e "/run/netns/$NETNS" ] && [ "$(inside curl -sk -m 3 "https://$NODE_IP:6443/readyz" -H 'Authorization: Bearer admin' 2>/dev/null)" = ok ]; }
need_up() { is_up || die "the node is not running; start it with dev/node/up."; }
need_root() { [ "$(id -u)" = 0 ] || die "the test node needs root; run this as root in a disposable machine, or use dev/kind, which needs Docker."; }

# Makes the variables and helpers above refer to a worker, such as worker-2.
select_worker() {
  local number=${1#worker-}
  NODE=$1 NODE_STATE=$STATE/$1 NETNS=quorate-$1 RUN=/run/quorate-cluster/$1 CGROUP=quorate-cluster-$1
  NODE_IP=10.219.0.1$number POD_GATEWAY=10.220.20$number.1 POD_SUBNET=10.220.20$number.0/24
}

# Prints the workers of the cluster in STATE, whether they run or not.
workers() { [ ! -d "$STATE" ] || find "$STATE" -maxdepth 1 -name 'worker-*' -printf '%f\n' | sort; }

launch() { # name, command…
  local name=$1
  shift
  (cd "$NODE_STATE/etc" && exec nsenter --net="/run/netns/$NETNS" setsid "$@") >>"$NODE_STATE/log/$name.log" 2>&1 </dev/null &
  echo $! >"$NODE_STATE/pid/$name"
}

stop() { # name
  local pid file=$NODE_STATE/pid/$1
  [ -e "$file" ] || return 0
  pid=$(cat "$file")
  rm "$file"
  # After a reboot the id may belong to another process. All of the node's processes run in this folder.
  [ "/proc/$pid/cwd" -ef "$NODE_STATE/etc" ] || return 0
  kill "$pid" 2>/dev/null && for _ in $(seq 50); do kill -0 "$pid" 2>/dev/null || break; sleep 0.1; done
  kill -9 "$pid" 2>/dev/null || true
}

# Kills the containers of the node and stops its programs.
stop_node() {
  local ctr=(timeout 10 ctr --address "$RUN/containerd.sock" --namespace k8s.io) name pid
  stop kubelet
  if [ -e "$NODE_STATE/pid/containerd" ]; then
    "${ctr[@]}" tasks ls -q 2>/dev/null | xargs -r -n 1 -P 8 "${ctr[@]}" tasks rm -f &>/dev/null || true
    "${ctr[@]}" containers ls -q 2>/dev/null | xargs -r "${ctr[@]}" containers rm &>/dev/null || true
  fi
  for name in kube-proxy kube-router containerd; do stop "$name"; done
  # Shims outlive containerd. The pattern matches only those whose last argument is this node's socket.
  for pid in $(pgrep -f "^[^ ]*/containerd-shim-runc-v2 -namespace k8s\.io -id [0-9a-f]+ -address $RUN/containerd\.sock$" || true); do kill -9 "$pid" 2>/dev/null || true; done
}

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
