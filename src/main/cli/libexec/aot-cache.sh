# shellcheck shell=sh disable=SC2154
# Finds or creates the JVM's ahead-of-time (AOT) cache for bin/quorate, which sets home, java_home and options.
# The cache contains code, and the JVM does not reliably check it, so this script decides whether it is current and trustworthy.

# Succeeds if nobody else, except root, can replace a folder or this user's files in it. The path must contain no links.
is_protected() {
  while [ -n "${1%/*}" ]; do
    set -- "${1%/*}" "$@"
  done
  exposed=$(find / "$@" -prune \( ! -user "$user" ! -user 0 -o \( -perm -020 -o -perm -002 \) ! -perm -1000 \)) && [ -z "$exposed" ]
}

# Succeeds if each path exists, is not a link, and only this user can write to it.
is_private() {
  exposed=$(find "$@" -prune \( -type l -o ! -user "$user" -o -perm -020 -o -perm -002 \)) && [ -z "$exposed" ]
}

# Changes to the folder of all caches. It creates nothing in a missing home directory, or in that of another user, as under sudo.
enter_cache_folder() {
  case ${XDG_CACHE_HOME:-} in
    /*) base=${XDG_CACHE_HOME%/} ;;
    *) [ -n "${HOME:-}" ] && base=$HOME/.cache || return ;;
  esac
  [ -d "$base" ] || { cd -P "${base%/*}/" && is_protected "$PWD" && mkdir -p "$base"; } || return
  cd -P "$base" && is_protected "$PWD" && mkdir -p quorate-cli && is_private quorate-cli && cd quorate-cli || return
}

# Prints a name for these installations of the CLI and Java. Unpacking an archive restores the modification times, so the name
# also depends on the times of the last status changes, which no program can set. The second stat command is for macOS.
cache_key() {
  LC_ALL=C # Bash would sort the files by the user's locale, and other shells do not. This function runs in a subshell.
  set -- "$home/bin/quorate" "$home"/lib/*.jar "$java_home/release" "$java_home/lib/modules" "$java_home"/lib/server/libjvm.*
  files=$(TZ=UTC0 stat -L -c '%n %i %s %y %z' "$@" || stat -L -f '%N %i %z %Fm %Fc' "$@") || return
  checksum=$(printf '%s' "$files" | cksum) && echo "${checksum%% *}"
}

# Runs a program at the lowest priority, and without the user's environment, which may contain credentials.
isolated() {
  nice -n 19 env -i "LANG=${LC_ALL:-${LC_CTYPE:-${LANG:-}}}" "$@"
}

# shellcheck disable=SC2086
isolated_java() {
  isolated "$java_home/bin/java" $options -Xmx192m -cp "$home/lib/*" "$@"
}

# Fills the current folder. The file cli.aot appears last, when the cache is complete and has worked once.
train() {
  # Cached adapters would crash on a different CPU, as with a shared home directory (JDK-8388703).
  isolated "$java_home/bin/keytool" -genkeypair -keystore $$.p12 -storepass training -alias training \
    -keyalg RSA -keysize 2048 -dname CN=training -ext san=ip:127.0.0.1 &&
    isolated_java -XX:AOTMode=record -XX:AOTConfiguration=$$.conf dev.quorate.cli.TrainingRun $$.p12 &&
    isolated_java -XX:AOTMode=create -XX:AOTConfiguration=$$.conf -XX:AOTCache=$$.aot -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching &&
    isolated_java -XX:AOTMode=on -XX:AOTCache=$$.aot dev.quorate.cli.Main generate-completion >$$.sh &&
    [ "$(cache_key)" = "$key" ] && sync ./* && mv -f $$.sh completion.sh && mv -f $$.aot cli.aot
  rm -f $$.p12 $$.conf $$.aot $$.sh
}

# The argument is the process ID of the user's command, which may need most of the memory until it exits.
create_cache() {
  while kill -0 "$1"; do
    sleep 1
  done
  # The new folder is the lock.
  mkdir "$key" || return
  # Keeps the newest three, for users who switch between installations.
  # shellcheck disable=SC2012
  ls -dt [0-9]* | sed '/[^0-9]/d' | sed 1,3d | xargs rm -rf
  cd "$key" && train >log 2>&1
}

# Runs create_cache without the descriptors above 9, which only Bash can close. With -p, Bash reads no BASH_ENV.
# shellcheck disable=SC2016
create_cache_in_bash() {
  export home java_home options key
  exec bash -pc '
    for descriptor in /dev/fd/*; do
      case ${descriptor##*/} in [0-9][0-9]*) eval "exec ${descriptor##*/}>&-" ;; esac
    done
    . "$home/libexec/aot-cache.sh"
    create_cache "$1"' "$home/bin/quorate" "$1"
}

# If an attempt has failed or was killed, the next one follows an hour later.
start_creation() {
  find "$key" -prune -mmin +60 -exec rm -rf {} +
  [ ! -e "$key" ] || return
  # This job would keep an inherited pipe open, or an inherited lock held.
  (
    exec </dev/null >/dev/null 2>&1 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-
    trap '' HUP
    if command -v bash >/dev/null; then
      create_cache_in_bash $$
    else
      create_cache $$
    fi
  ) &
}

# Prints the folder of the cache, or else starts to create it in the background. Call it in a subshell.
find_cache() {
  set +e
  exec 2>/dev/null
  umask 077
  [ "${QUORATE_CLI_CACHE:-}" != off ] || return
  # With some of these options, the JVM would reject the cache and exit.
  case "${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} ${_JAVA_OPTIONS:-}" in
    *-XX:* | *-Xshare* | *@*) return ;;
  esac
  key=$(cache_key) && user=$(id -u) && enter_cache_folder || return
  # The JVM gives these characters a meaning in the path.
  case $PWD in
    *[:%]*) return ;;
  esac
  if [ -e "$key/cli.aot" ]; then
    is_private "$key" "$key"/* && printf '%s\n' "$PWD/$key"
  elif [ -z "${CI:-}" ]; then # A CI job usually loses its home directory, and would train every time.
    start_creation
  fi
}
