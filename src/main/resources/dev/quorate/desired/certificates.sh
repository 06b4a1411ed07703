# shellcheck shell=bash
# Sourced by start.sh if the server uses TLS.

declare address own_name # set by start.sh

# ZooKeeper reloads a certificate when its file is replaced. The kubelet replaces the whole folder instead, which ZooKeeper
# does not notice. So ZooKeeper reads copies, and this script keeps them in sync with the mounted folder.

# Prints the content of one copy. The user's credentials add CAs, and the certificate of the servers of an adopted ensemble.
read_certificate() {
  local files=("$QUORATE_TLS_DIR/$1")
  case $1 in
    ca.pem)
      if [[ -n ${QUORATE_PREVIOUS_CERTIFICATE:-} ]]; then
        files+=("$QUORATE_CREDENTIALS_DIR/previous-ca.pem")
      fi
      ;;
    clients-ca.pem)
      if [[ -n ${QUORATE_CLIENT_CAS:-} ]]; then
        files+=("$QUORATE_CREDENTIALS_DIR"/client-ca.*)
      fi
      ;;
    previous-member.pem) files=("$QUORATE_CREDENTIALS_DIR/$1") ;;
  esac
  cat "${files[@]}"
}

presents_previous_certificate() {
  [[ ${QUORATE_PREVIOUS_CERTIFICATE:-} == PRESENTED ]]
}

# The CA certificates are copied first. A key and its certificate share one file, so that they always match.
copy_certificates() {
  local file text
  if [[ ! -d $TLS_COPIES ]]; then
    mkdir -m 700 "$TLS_COPIES"
  fi
  for file in ca.pem clients-ca.pem member.pem previous-member.pem server.pem; do
    if [[ $file == previous-member.pem ]] && ! presents_previous_certificate; then
      continue
    fi
    if [[ $file == server.pem && ! -e $QUORATE_TLS_DIR/$file ]]; then
      continue
    fi
    text=$(read_certificate "$file") || return 1
    if [[ ! -r $TLS_COPIES/$file || $text != "$(<"$TLS_COPIES/$file")" ]]; then
      (umask 077 && write_atomically "$TLS_COPIES/$file" <<<"$text")
    fi
  done
}

poll_certificates() {
  local was_interrupted=yes
  trap - ERR TERM INT
  while sleep 10; do
    copy_certificates || true
    if log_sessions_at_risk "$was_interrupted"; then
      was_interrupted=
    else
      was_interrupted=yes
    fi
  done
}

serves_tls_clients() {
  grep -q '^secureClientPort=' "$QUORATE_CONFIG_DIR/zoo.cfg"
}

# The extension needs Java 11.
can_load_extension() {
  ! grep -qs '^JAVA_VERSION="1\.' "${JAVA_HOME:-}/release"
}

# Prints the field "tls", which the extension gives each session, and the names of the two lists. Fails while the server does not
# serve clients.
list_session_security() {
  { exec 5<>"/dev/tcp/${QUORATE_ADMIN_ADDRESS:-${address:-$own_name}}/8080"; } 2>/dev/null || return 1
  printf 'GET /commands/connections HTTP/1.0\r\n\r\n' >&5
  timeout 5 grep -E '^ *"(tls|connections|secure_connections)" :' <&5
}

# Before members require TLS or stop offering it, the operator needs to know how many sessions that would close. Only the admin
# server knows, and it is reachable only from this pod, so the operator reads the count from the log. The first count after an
# interruption is skipped, because clients may not have reconnected yet. CN=quorate is the operator.
# Fails during an interruption.
log_sessions_at_risk() {
  local was_interrupted=$1 sessions
  if [[ $(first_word "$QUORATE_MEMBERSHIP_DIR/count-plaintext") != true ]]; then
    return 0
  fi
  if ! serves_tls_clients || ! can_load_extension || refuses_plaintext; then
    return 0
  fi
  sessions=$(list_session_security) || return 1
  if [[ -n $was_interrupted ]]; then
    return 0
  fi
  if [[ -n ${QUORATE_COUNT_TLS_SESSIONS:-} ]]; then
    say "sessions with TLS: $(grep '"tls" :' <<<"$sessions" | grep -cvE '"(none|CN=quorate)"')"
  else
    say "sessions without mutual TLS: $(grep -cE '"tls" : "(none|anonymous)"' <<<"$sessions")"
  fi
}

prepare_certificates() {
  copy_certificates || refuse "$BAD_CONFIGURATION" "the certificates in $QUORATE_TLS_DIR are missing." \
    "Check that the Secret <cluster>-tls exists and is complete."
  if [[ -n ${QUORATE_SECOND_TLS_PORT:-} ]] && ! can_load_extension; then
    refuse "$BAD_ENVIRONMENT" "the image has Java 8, but spec.adopt.tlsClientPort needs Java 11." "Use an image with a newer Java."
  fi
  poll_certificates &
}

tls_configuration() {
  local member=$TLS_COPIES/member.pem
  if presents_previous_certificate; then
    member=$TLS_COPIES/previous-member.pem
  fi
  printf '%s\n' "ssl.quorum.keyStore.location=$member" "ssl.quorum.trustStore.location=$TLS_COPIES/ca.pem"
  if serves_tls_clients; then
    client_tls_configuration
  fi
}

# The certificate for clients is in a separate file, server.pem, if it was not issued by the operator.
client_tls_configuration() {
  local server=$TLS_COPIES/server.pem
  if [[ ! -e $server ]]; then
    server=$TLS_COPIES/member.pem
  fi
  if can_load_extension; then
    printf '%s\n' serverCnxnFactory=org.apache.zookeeper.server.QuorateCnxnFactory
  fi
  if [[ -n $address ]]; then
    printf '%s\n' "secureClientPortAddress=$address"
  fi
  printf '%s\n' "ssl.keyStore.location=$server" "ssl.trustStore.location=$TLS_COPIES/clients-ca.pem"
  # Monitoring connects with names that only the member certificate contains. The server does not start without a trust store,
  # although none is needed here, or without the empty passwords.
  if grep -q '^metricsProvider\.httpsPort=' "$QUORATE_CONFIG_DIR/zoo.cfg"; then
    printf '%s\n' "metricsProvider.ssl.keyStore.location=$TLS_COPIES/member.pem" "metricsProvider.ssl.keyStore.password=" \
      "metricsProvider.ssl.trustStore.location=$TLS_COPIES/ca.pem" "metricsProvider.ssl.trustStore.password="
  fi
}
