package dev.quorate.zookeeper.fourletter;

/**
 * One client connection to a member, as the AdminServer reports it.
 *
 * @param address the client's host and port
 * @param session the session ID, hexadecimal
 * @param lastOperation ZooKeeper's four-letter operation code, such as {@code GETD} or {@code PING}
 * @param received the packets received since the client connected
 * @param outstanding the queued requests
 * @param averageLatency milliseconds
 * @param maxLatency milliseconds
 * @param sessionTimeoutMillis the timeout that the member has granted; 0 if it is not reported
 */
public record ClientConnection(
    String address,
    String session,
    String lastOperation,
    long received,
    long outstanding,
    double averageLatency,
    double maxLatency,
    long sessionTimeoutMillis) {

  /** Returns the client's address without the port. */
  public String host() {
    return address.replaceFirst("^\\[?(.*?)]?:\\d+$", "$1");
  }
}
