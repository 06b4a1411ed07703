package dev.quorate.cli.cluster;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.util.List;
import java.util.OptionalLong;

/**
 * The client load on one member, according to its own counters.
 *
 * @param connections the client connections, excluding the one of this query
 * @param sessions the sessions of the ensemble that this member knows of
 * @param clients unknown if the member's AdminServer cannot be queried
 * @param requests includes the requests of clients that have disconnected
 * @param nanos when the values were read, by {@link System#nanoTime}
 */
public record MemberLoad(
    OptionalLong connections,
    OptionalLong sessions,
    OptionalLong watches,
    OptionalLong ephemerals,
    OptionalLong znodes,
    OptionalLong outstanding,
    Probed<List<ClientConnection>> clients,
    Probed<RequestCount> requests,
    long nanos) {}
