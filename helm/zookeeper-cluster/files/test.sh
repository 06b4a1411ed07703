#!/bin/bash
# Creates, reads and deletes an ephemeral znode in one session, once for each folder in $LOGINS. A folder holds the connection
# details of the ensemble, or those from a user's Secret. Exits with 0 only if every permitted step succeeded.
set -u
settings=$(mktemp)

# expect STEP TEXT [GREP-OPTION]
expect() {
  if ! grep -qF ${3:+"$3"} -e "$2" <<<"$said"; then
    printf '%s\n\nfailed to %s the ephemeral znode %s at %s%s\n' "$said" "$1" "$node" "$address" "$who"
    exit 1
  fi
}

# try FOLDER
try() {
  node=/quorate-helm-test-$HOSTNAME-$RANDOM value=written-by-$HOSTNAME-$RANDOM address=$SERVER who=
  local login=() options=() flags=$CLIENT_JVMFLAGS
  [[ $1 != */user-* ]] || who=" as user ${1##*/user-}"
  if [[ -e $1/client.properties ]]; then
    address=$(<"$1/endpoint")$(<"$1/ZOOKEEPER_CHROOT")
    sed "s|=/zookeeper-tls/|=$1/|" "$1/client.properties" >"$settings"
    options=(-client-configuration "$settings")
  elif [[ -n $who ]]; then
    echo "cannot connect$who: its Secret does not exist or has no znode path yet; for the cause, run: kubectl describe zkuser ${1##*/user-}"
    exit 1
  fi
  if [[ -e $1/jaas.conf ]]; then
    flags+=" -Djava.security.auth.login.config=$1/jaas.conf -Dzookeeper.fips-mode=false"
  elif [[ -e $1/password ]]; then
    login=("addauth digest $(<"$1/username"):$(<"$1/password")")
  fi

  said=$(printf '%s\n' "${login[@]}" "create -e $node $value" "get $node" "delete $node" "get $node" quit |
    CLIENT_JVMFLAGS=$flags zkCli.sh -server "$address" -timeout "${TIMEOUT_SECONDS}000" -waitforconnection "${options[@]}" 2>&1)
  # The leader checks the ACL of a write, so this rejection also shows that the ensemble processes writes.
  if [[ -z $who && $said == *"Insufficient permission : $node"* ]]; then
    echo "connected to $address; the root znode is locked, so only users can complete the test"
    return
  fi
  expect create "Created $node"
  # Matches a whole line, because the prompt may echo the command, which also contains the value.
  expect read "$value" -x
  expect delete "Node does not exist: $node"
  echo "created, read and deleted the ephemeral znode $node at $address$who"
}

for folder in "$LOGINS"/*; do
  try "$folder"
done
