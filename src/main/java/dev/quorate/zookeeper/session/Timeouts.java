package dev.quorate.zookeeper.session;

import java.time.Duration;

/**
 * The timeouts of a ZooKeeper session.
 *
 * @param connect for opening the session, across all servers
 * @param session how long a server keeps the session without hearing from the client
 * @param request for each request
 */
public record Timeouts(Duration connect, Duration session, Duration request) {}
