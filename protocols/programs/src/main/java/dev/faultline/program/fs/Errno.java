package dev.faultline.program.fs;

import java.io.IOException;
import java.util.stream.Stream;

/** The errors of file system calls, with their numbers and messages in Linux. */
enum Errno {
  EPERM(1, "Operation not permitted"),
  ENOENT(2, "No such file or directory"),
  EIO(5, "Input/output error"),
  EBADF(9, "Bad file descriptor"),
  EACCES(13, "Permission denied"),
  EBUSY(16, "Device or resource busy"),
  EEXIST(17, "File exists"),
  ENOTDIR(20, "Not a directory"),
  EISDIR(21, "Is a directory"),
  EINVAL(22, "Invalid argument"),
  EMFILE(24, "Too many open files"),
  EFBIG(27, "File too large"),
  ENOSPC(28, "No space left on device"),
  EROFS(30, "Read-only file system"),
  ENAMETOOLONG(36, "File name too long"),
  ENOTEMPTY(39, "Directory not empty");

  final int number;
  final String message;

  Errno(int number, String message) {
    this.number = number;
    this.message = message;
  }

  IOException exception() {
    return new IOException(message);
  }

  static Errno of(IOException thrown) {
    return Stream.of(values())
        .filter(each -> each.message.equals(thrown.getMessage()))
        .findFirst()
        .orElse(EIO);
  }

  static String describe(int number) {
    return Stream.of(values())
        .filter(each -> each.number == number)
        .map(each -> each.message)
        .findFirst()
        .orElse("Unknown error " + number);
  }
}
