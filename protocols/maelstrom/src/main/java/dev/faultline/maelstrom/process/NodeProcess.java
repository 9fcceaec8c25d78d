package dev.faultline.maelstrom.process;

/** One incarnation of a node's program. It runs only during {@link #handle}. */
public interface NodeProcess extends AutoCloseable {
  /**
   * Runs the program until all its threads are blocked. The first request starts it. The responses
   * depend only on the program, its {@link LaunchSpec} and the requests.
   */
  ProcessResponse handle(ProcessRequest request);

  /** Returns what the program has written to standard output after its last line break. */
  default String unterminatedOutput() {
    return "";
  }

  /** Kills the program, and deletes its files. It is idempotent. */
  @Override
  void close();
}
