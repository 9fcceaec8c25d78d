package dev.faultline.program.postgres;

import dev.faultline.program.lockstep.DiskRequest.WalWrite;
import dev.faultline.program.lockstep.ServerUser;
import dev.faultline.program.server.ServerFolder;
import dev.faultline.program.wire.PostgresSpec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** The data directory of one server. */
final class DataDirectory {
  private final ServerFolder folder;
  private final Path data;
  private final Path template;

  DataDirectory(ServerFolder folder, Path template) {
    this.folder = folder;
    this.data = folder.path();
    this.template = template;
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

  ServerFolder folder() {
    return folder;
  }

  Path clientSocket() {
    return data.resolve(".s.PGSQL." + PostgresSpec.PORT);
  }

  private Path pidFile() {
    return data.resolve("postmaster.pid");
  }
}
