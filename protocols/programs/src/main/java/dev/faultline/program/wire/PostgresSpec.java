package dev.faultline.program.wire;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/**
 * How a real PostgreSQL server is started.
 *
 * @param binaries the absolute path of its programs, if the scenario states one
 */
public record PostgresSpec(
    Optional<String> binaries,
    String database,
    String user,
    List<Script> scripts,
    SortedMap<String, String> settings)
    implements ServerSpec {
  public static final String NAME = "PostgreSQL";
  public static final int PORT = 5432;

  /** The only file of the server on its node's disk, which starts empty. */
  public static final String WAL_POSITION_FILE = "wal-position";

  /** A file of SQL, with one character for each byte. */
  public record Script(String name, String bytes) {}

  @Override
  public String product() {
    return NAME;
  }

  @Override
  public int port() {
    return PORT;
  }

  @Override
  public Map<String, String> files() {
    return Map.of(WAL_POSITION_FILE, "");
  }
}
