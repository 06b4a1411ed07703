# shellcheck shell=bash
# The programs of PatroniApplication.
export PATH=$PROGRAM/bin:$PATH
export PATRONI_ZOOKEEPER_HOSTS=$ZOOKEEPER_HOSTS PATRONI_NAMESPACE=$ZOOKEEPER_CHROOT

node() { # instance
  cat >"patroni-$1.yaml" <<EOF
scope: orders
name: node-$1
restapi: {listen: "127.0.0.1:1800$1"}
bootstrap:
  dcs: {synchronous_mode: true}
postgresql:
  listen: 127.0.0.1:1543$1
  data_dir: $WORK/data-$1
  pgpass: $WORK/pgpass-$1
  parameters: {unix_socket_directories: ""}
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
EOF
  # PostgreSQL refuses to run as root. It also detaches from Patroni, so a PID namespace makes the two die together.
  exec unshare --map-user=nobody --pid --fork --mount-proc --kill-child patroni "patroni-$1.yaml"
}

http_status() { # role, instance
  curl -s -m 10 -o /dev/null -w '%{http_code}' "http://127.0.0.1:1800$2/$1"
}

sql() {
  psql -XAtqc "$1" 'host=127.0.0.1,127.0.0.1 port=15431,15432 user=postgres target_session_attrs=read-write'
}

client() {
  for n in {1..5000}; do
    sql "create table if not exists work (n int); insert into work values ($n)" && echo "$n" >>acknowledged
    sleep 0.5
  done
}

stored() {
  sql 'select n from work'
}
