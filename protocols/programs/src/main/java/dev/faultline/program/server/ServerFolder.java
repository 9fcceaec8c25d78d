package dev.faultline.program.server;

import dev.faultline.program.lockstep.ServerUser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/** The working directory of one server, which has its sockets and its log. */
public record ServerFolder(Path path, Path library) {

  static ServerFolder create(Path path, Path library) throws IOException {
    ServerUser.give(
        Files.createDirectory(
            path,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------"))));
    return new ServerFolder(path, library);
  }

  Path controlSocket() {
    return path.resolve(".control");
  }

  Path log() {
    return path.resolve(".log");
  }
}
