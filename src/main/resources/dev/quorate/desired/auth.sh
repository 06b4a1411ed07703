# shellcheck shell=bash
# Sourced by start.sh. Sets up SASL, and the credentials of the servers of an adopted ensemble (decision 62).

declare address own_name # set by start.sh

serves_sasl() {
  [[ -n ${QUORATE_SASL_USERS_DIR:-} ]]
}

# Prints the path of a file of the credentials Secret.
require_credential() {
  if [[ ! -s $QUORATE_CREDENTIALS_DIR/$1 ]]; then
    refuse "$BAD_CONFIGURATION" "$QUORATE_CREDENTIALS_DIR/$1 is missing." \
      "The status of the ZookeeperCluster names the Secret that is needed." >&2
  fi
  printf '%s' "$QUORATE_CREDENTIALS_DIR/$1"
}

# A JVM reads one JAAS file. The section for clients has no secrets; the sections for other servers have a password.
prepare_jaas() {
  local files=()
  if serves_sasl; then
    files+=("$QUORATE_CONFIG_DIR/jaas.conf")
  fi
  if grep -q '^quorum\.auth\.enableSasl=true' "$QUORATE_CONFIG_DIR/zoo.cfg"; then
    files+=("$(require_credential previous-login.conf)") || exit
  fi
  if ((${#files[@]} == 0)); then
    return 0
  fi
  (umask 077 && cat "${files[@]}" | write_atomically "$JAAS_COPY")
  SERVER_JVMFLAGS="-Djava.security.auth.login.config=$JAAS_COPY ${SERVER_JVMFLAGS:-}"
}

prepare_sasl() {
  local keytab
  SERVER_JVMFLAGS="-Dzookeeper.quorate.saslUsersDir=$QUORATE_SASL_USERS_DIR ${SERVER_JVMFLAGS:-}"
  SERVER_JVMFLAGS="-Dzookeeper.quorate.superDigestFile=$QUORATE_SUPERUSER_DIR/digest $SERVER_JVMFLAGS"
  if grep -q keyTab "$QUORATE_CONFIG_DIR/jaas.conf"; then
    keytab=$(require_credential keytab) || exit
    SERVER_JVMFLAGS="-Dquorate.keytab=$keytab -Djava.security.krb5.conf=$QUORATE_CREDENTIALS_DIR/krb5.conf $SERVER_JVMFLAGS"
  fi
  log_sasl_sessions &
}

describe_sasl_sessions() {
  { exec 5<>"/dev/tcp/${QUORATE_ADMIN_ADDRESS:-${address:-$own_name}}/8080"; } 2>/dev/null || return 1
  printf 'GET /commands/sasl_sessions HTTP/1.0\r\n\r\n' >&5
  timeout 5 sed -nE 's/.*"(with|without)_login" : "(.*)".*/\1 a login: \2/p' <&5 | paste -sd';' | sed 's/;/; /'
}

# Before members require SASL or stop offering it, the operator needs to know which clients that would lock out. It reads them
# from the log, because the admin server is reachable only from this pod. The line is repeated so that it stays among the
# recent ones.
log_sasl_sessions() {
  local sessions last_logged='' logged_at=0
  trap - ERR TERM INT
  while sleep 5 && kill -0 $$ 2>/dev/null; do
    sessions=$(describe_sasl_sessions) || continue
    if [[ -n $sessions ]] && { [[ $sessions != "$last_logged" ]] || ((SECONDS - logged_at >= 120)); }; then
      say "sessions $sessions"
      last_logged=$sessions logged_at=$SECONDS
    fi
  done
}

prepare_authentication() {
  prepare_jaas
  if serves_sasl; then
    prepare_sasl
  fi
  export SERVER_JVMFLAGS
}
