package dev.faultline.program.postgres;

import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.lockstep.WalWrite;
import dev.faultline.program.wire.PostgresSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;

/** The data directory of one server, which also has its sockets and its log. */
final class DataDirectory {
  private final Path data;
  private final Path template;

  DataDirectory(Path data, Path template) throws IOException {
    this.data =
        Files.createDirectory(
            data,
            PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
    this.template = template;
    ServerUser.give(data);
  }

  boolean isCopyOf(Path other) {
    return template.equals(other);
  }

  /** Restores the state after {@code initdb}. */
  void reset() throws IOException {
    FolderMirror.update(template, data, ServerUser::give);
  }

  /** Writes the configuration, and removes the lock files of a server that has crashed. */
  void prepareStart(String configuration) throws IOException {
    Path file = data.resolve("postgresql.conf");
    Files.delete(file);
    ServerUser.give(Files.writeString(file, configuration, StandardOpenOption.CREATE_NEW));
    Files.deleteIfExists(pidFile());
    Files.deleteIfExists(Path.of(clientSocket() + ".lock"));
    Files.deleteIfExists(log());
  }

  /** Returns whether the server accepts connections, as {@code pg_ctl} finds out. */
  boolean isReady() throws IOException {
    return Files.exists(pidFile())
        && Files.readString(pidFile(), StandardCharsets.ISO_8859_1)
            .stripTrailing()
            .endsWith("\nready");
  }

  void apply(WalWrite write) throws IOException {
    Path segment = data.resolve("pg_wal").resolve(write.segment());
    try (FileChannel file =
        FileChannel.open(segment, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS)) {
      for (ByteBuffer bytes = ByteBuffer.wrap(write.bytes()); bytes.hasRemaining(); ) {
        file.write(bytes, write.offset() + bytes.position());
      }
    }
  }

  Path data() {
    return data;
  }

  Path clientSocket() {
    return data.resolve(".s.PGSQL." + PostgresSpec.PORT);
  }

  Path controlSocket() {
    return data.resolve(".control");
  }

  Path log() {
    return data.resolve(".log");
  }

  private Path pidFile() {
    return data.resolve("postmaster.pid");
  }
}
