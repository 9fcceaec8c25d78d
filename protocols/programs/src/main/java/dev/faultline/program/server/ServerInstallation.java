package dev.faultline.program.server;

import dev.faultline.program.lockstep.LockstepLibrary;
import dev.faultline.program.lockstep.ServerUser;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** The installed programs of a real server. */
public interface ServerInstallation {
  /** Returns the product and its version, such as {@code Valkey 9.1.0}. */
  String release();

  /** Returns why the server would reject a setting, if so. */
  Optional<String> rejection(String name, String value);

  /** Returns what a program prints that ends at once. */
  static String output(List<String> command) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().clear();
    return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
  }

  /**
   * Checks what all servers need.
   *
   * @throws IllegalArgumentException with what to install or change
   */
  static void checkRunnable(Path binaries) {
    try {
      if (!ServerUser.canReach(binaries)) {
        throw new IllegalArgumentException(
            "the server does not run as root, and the user nobody cannot enter "
                + binaries
                + "; install it in another folder");
      }
    } catch (IOException e) {
      throw new IllegalArgumentException("cannot read " + binaries, e);
    }
    LockstepLibrary.problem()
        .ifPresent(problem -> {
          throw new IllegalArgumentException(problem);
        });
  }
}
