package dev.quorate.cli.command;

/** The exit codes of the CLI. They are stable, so scripts may rely on them. */
public final class ExitCode {
  /** The command succeeded and found no problem. */
  public static final int OK = 0;

  /** There is a problem, or the command could not determine whether there is one. */
  public static final int PROBLEMS = 1;

  /**
   * The command did nothing: wrong usage, no such cluster or member, permission denied, or server
   * not reachable.
   */
  public static final int ERROR = 2;

  private ExitCode() {}
}
