# shellcheck shell=bash
# Sends the request $0 to LogLevelRequests in the server, and prints its response, "unsupported" or "timeout".
if ! cd "$QUORATE_RUN_DIR/quorate-log-level" 2>/dev/null; then
  echo unsupported
  exit
fi
id=$$-$RANDOM
trap 'rm -f "$id".*' EXIT # also withdraws a request that the server has not read
printf '%s' "$0" >"$id.new" && mv "$id.new" "$id.request" || exit
for _ in {1..50}; do
  sleep 0.2
  if cat "$id.response" 2>/dev/null; then exit; fi
done
echo timeout
