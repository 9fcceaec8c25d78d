package dev.faultline.program.lockstep;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.List;

/** The user of a server's processes: that of this JVM, or {@code nobody} instead of root. */
public final class ServerUser {
  private static final int NOBODY = 65_534;
  private static final boolean IS_ROOT = isRoot();

  private ServerUser() {}

  private static boolean isRoot() {
    try {
      return Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Makes the user the owner of a file. */
  public static void give(Path file) throws IOException {
    if (IS_ROOT) {
      Files.setAttribute(file, "unix:uid", NOBODY, LinkOption.NOFOLLOW_LINKS);
    }
  }

  /** Returns whether the user can enter a folder that this JVM can. */
  public static boolean canReach(Path folder) throws IOException {
    for (Path each = folder.toRealPath(); IS_ROOT && each != null; each = each.getParent()) {
      if (!Files.getPosixFilePermissions(each).contains(PosixFilePermission.OTHERS_EXECUTE)) {
        return false;
      }
    }
    return true;
  }

  /** Returns a command with an empty environment, which this user runs with a preloaded library. */
  public static ProcessBuilder command(Path library, List<String> arguments) {
    ProcessBuilder command = new ProcessBuilder(arguments);
    command.environment().clear();
    command.environment().put("LD_PRELOAD", library.toString());
    if (IS_ROOT) {
      command.environment().put("LOCKSTEP_USER", Integer.toString(NOBODY));
    }
    return command;
  }
}
