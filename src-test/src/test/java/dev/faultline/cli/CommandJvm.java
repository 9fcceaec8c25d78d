package dev.faultline.cli;

import dev.faultline.cli.InProcess.Done;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A second JVM that runs one command after another. It is for tests that need their own working
 * directory or JVM options, and would otherwise start a JVM for each command.
 */
public final class CommandJvm implements AutoCloseable {
  private final Process process;
  private final DataOutputStream requests;
  private final DataInputStream replies;

  /**
   * Starts it.
   *
   * @param library absolute, or relative to the working directory
   */
  public CommandJvm(Path workingDirectory, Path library, List<String> options) throws IOException {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    // The JVM's own warnings go to standard output by default, which carries the replies.
    command.addAll(List.of("-Xlog:disable", "-XX:+DisplayVMOutputToStderr"));
    command.addAll(options);
    command.addAll(List.of("-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(CommandJvm.class.getName(), library.toString()));
    this.process =
        new ProcessBuilder(command)
            .directory(workingDirectory.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    this.requests = new DataOutputStream(process.getOutputStream());
    this.replies = new DataInputStream(process.getInputStream());
  }

  /** Runs a command with this text on its standard input. */
  public Done run(String input, List<String> arguments) throws IOException {
    requests.writeInt(arguments.size());
    for (String argument : arguments) {
      write(requests, argument);
    }
    write(requests, input);
    requests.flush();
    return new Done(replies.readInt(), read(replies));
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }

  /** Serves requests until the process is ended, or its parent closes the pipe. */
  public static void main(String[] library) throws IOException {
    DataInputStream requests = new DataInputStream(System.in);
    DataOutputStream replies = new DataOutputStream(System.out);
    System.setOut(System.err);
    while (true) {
      List<String> arguments = new ArrayList<>();
      for (int left = requests.readInt(); left > 0; left--) {
        arguments.add(read(requests));
      }
      Done done = InProcess.run(Path.of(library[0]), read(requests), arguments);
      replies.writeInt(done.exit());
      write(replies, done.output());
      replies.flush();
    }
  }

  private static void write(DataOutputStream to, String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    to.writeInt(bytes.length);
    to.write(bytes);
  }

  private static String read(DataInputStream from) throws IOException {
    return new String(from.readNBytes(from.readInt()), StandardCharsets.UTF_8);
  }
}
