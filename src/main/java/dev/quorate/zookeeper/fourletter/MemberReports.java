package dev.quorate.zookeeper.fourletter;

/**
 * The parsed {@code srvr}, {@code mntr} and {@code conf} responses from one probe of a member. Each
 * command can fail independently.
 */
public record MemberReports(
    ParsedResponse<SrvrReport> srvr,
    ParsedResponse<MntrReport> mntr,
    ParsedResponse<ConfReport> conf) {}
