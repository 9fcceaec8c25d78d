package dev.faultline.program.server;

import java.io.Closeable;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Follows what a server writes to standard error. It writes whole lines, and only in its turns. */
final class ServerLog implements Closeable {
  private final InputStream input;
  private final String folder;

  ServerLog(ServerFolder folder) throws IOException {
    this.input = new FileInputStream(folder.log().toFile());
    this.folder = folder.path().toString();
  }

  /** Returns the new lines, without the name of the private folder, which differs between runs. */
  List<String> takeLines() throws IOException {
    int available = input.available();
    return available == 0
        ? List.of()
        : new String(input.readNBytes(available), StandardCharsets.UTF_8)
            .replace(folder, "/data")
            .lines()
            .toList();
  }

  @Override
  public void close() throws IOException {
    input.close();
  }
}
