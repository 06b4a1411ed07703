package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.model.quorum.QuorumConfig;

/**
 * Formats the state of the quorum in the same way for all messages, for example "3 of 3 voters
 * synced, majority is 2, may lose 1".
 */
public final class QuorumSummary {
  private QuorumSummary() {}

  public static String format(QuorumView quorum) {
    return switch (quorum.config()) {
      case Probed.Known<QuorumConfig>(QuorumConfig config) ->
          "%d of %d voters synced, majority is %d, may lose %d"
              .formatted(
                  quorum.synced().size(),
                  config.voters().size(),
                  config.majority(),
                  quorum.tolerableFailures());
      case Probed.Unknown<QuorumConfig>(String cause) -> cause;
    };
  }
}
