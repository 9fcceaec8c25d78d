package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.kernel.Call;

/**
 * Where a system call has a path.
 *
 * @param directory the index of the descriptor that a relative path starts from; negative for the
 *     working directory
 */
record PathArgument(int directory, int index) {
  static final PathArgument FIRST = new PathArgument(-1, 0);
  static final PathArgument SECOND = new PathArgument(-1, 1);

  /** The first path of a call such as {@code openat}. */
  static final PathArgument FIRST_AT = new PathArgument(0, 1);

  static final PathArgument SECOND_AT = new PathArgument(2, 3);

  private static final int AT_FDCWD = -100;

  /** Returns the link in {@code /proc} to the directory that a relative path starts from. */
  String baseLink(Call call) {
    return directory < 0 || call.intArg(directory) == AT_FDCWD
        ? "cwd"
        : "fd/" + call.intArg(directory);
  }
}
