# shellcheck shell=bash disable=SC2154 # start.sh sets the variables
# Sourced by start.sh if the server uses TLS.

# ZooKeeper reloads a certificate when its file is replaced. The kubelet replaces the whole folder instead, which ZooKeeper
# does not notice. So ZooKeeper reads copies, and this script keeps them in sync with the mounted folder.
tls_copy_dir=$QUORATE_RUN_DIR/quorate-tls

# Prints the content of one copy. The user's credentials add CAs, and the certificate of the servers of an adopted ensemble.
read_certificate() {
  local files=("$QUORATE_TLS_DIR/$1")
  case $1 in
    ca.pem) [[ -z ${QUORATE_PREVIOUS_CERTIFICATE:-} ]] || files+=("$QUORATE_CREDENTIALS_DIR/previous-ca.pem") ;;
    clients-ca.pem) [[ -z ${QUORATE_CLIENT_CAS:-} ]] || files+=("$QUORATE_CREDENTIALS_DIR"/client-ca.*) ;;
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
  [[ -d $tls_copy_dir ]] || mkdir -m 700 "$tls_copy_dir"
  for file in ca.pem clients-ca.pem member.pem previous-member.pem server.pem; do
    [[ $file != previous-member.pem ]] || presents_previous_certificate || continue
    [[ $file != server.pem || -e $QUORATE_TLS_DIR/$file ]] || continue
    text=$(read_certificate "$file") || return 1
    [[ -r $tls_copy_dir/$file && $text == "$(<"$tls_copy_dir/$file")" ]] || (umask 077 && write_atomically "$tls_copy_dir/$file" <<<"$text")
  done
}

poll_certificates() {
  trap - ERR TERM INT
  while sleep 10; do
    copy_certificates || true
    log_plaintext_clients || true
  done
}

# Before members start to reject plaintext, the operator needs to know whether clients still use it. Only the admin server
# knows, and it is reachable only from this pod, so the operator reads the count from the log. A connection that has no
# session yet has the session id 0.
log_plaintext_clients() {
  local clients
  [[ $(first_word "$QUORATE_MEMBERSHIP_DIR/count-plaintext") == true ]] || return 0
  ! refuses_plaintext || return 0
  { exec 5<>"/dev/tcp/${QUORATE_ADMIN_ADDRESS:-${address:-$own_name}}/8080"; } 2>/dev/null || return 0
  printf 'GET /commands/connections HTTP/1.0\r\n\r\n' >&5
  clients=$(timeout 5 sed '/"secure_connections"/q' <&5) || true
  exec 5>&-
  [[ $clients != *'"connections"'*'"secure_connections"'* ]] ||
    say "clients with a session in plaintext: $(grep -c '"session_id" : [^0]' <<<"$clients")"
}

prepare_certificates() {
  copy_certificates || refuse "$BAD_CONFIGURATION" "the certificates in $QUORATE_TLS_DIR are missing." \
    "Check that the Secret <cluster>-tls exists and is complete."
  poll_certificates &
}

# The certificate for clients is in a separate file, server.pem, if it was not issued by the operator.
tls_configuration() {
  local server=$tls_copy_dir/server.pem member=$tls_copy_dir/member.pem
  ! presents_previous_certificate || member=$tls_copy_dir/previous-member.pem
  [[ -e $server ]] || server=$tls_copy_dir/member.pem
  [[ -z $address ]] || printf '%s\n' "secureClientPortAddress=$address"
  printf '%s\n' "ssl.keyStore.location=$server" "ssl.trustStore.location=$tls_copy_dir/clients-ca.pem" \
    "ssl.quorum.keyStore.location=$member" "ssl.quorum.trustStore.location=$tls_copy_dir/ca.pem"
  # Monitoring connects with names that only the member certificate contains. The server does not start without a trust store,
  # although none is needed here, or without the empty passwords.
  ! grep -q '^metricsProvider\.httpsPort=' "$QUORATE_CONFIG_DIR/zoo.cfg" ||
    printf '%s\n' "metricsProvider.ssl.keyStore.location=$tls_copy_dir/member.pem" "metricsProvider.ssl.keyStore.password=" \
      "metricsProvider.ssl.trustStore.location=$tls_copy_dir/ca.pem" "metricsProvider.ssl.trustStore.password="
}
