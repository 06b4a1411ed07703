package dev.quorate.zookeeper.fourletter;

/**
 * Selects the parser for each four-letter word command. The operator has none for {@code ruok} and
 * {@code isro}, so their responses stay text.
 */
final class Parsers {
  private Parsers() {}

  static ParsedResponse<?> read(FourLetterCommand fourLetterCommand, FourLetterResponse response) {
    return switch (fourLetterCommand) {
      case SRVR -> SrvrReport.read(response);
      case MNTR -> MntrReport.read(response);
      case CONF -> ConfReport.read(response);
      case RUOK, ISRO -> ParsedResponse.of(response, String::strip);
      case HASH -> HashReport.read(response);
    };
  }
}
