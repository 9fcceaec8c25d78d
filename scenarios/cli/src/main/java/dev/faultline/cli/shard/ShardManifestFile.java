package dev.faultline.cli.shard;

import dev.faultline.output.record.OutputFiles;
import dev.faultline.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads and writes a {@link ShardManifest}. The JSON mirrors the records, so only the version that
 * wrote a part can read more of it than {@code plan.version}.
 */
final class ShardManifestFile {
  static final String NAME = "part.json";

  private static final int MAX_MEBIBYTES = 64;

  private ShardManifestFile() {}

  static void write(Path folder, ShardManifest part, OutputFiles files) throws IOException {
    files.update(
        folder.resolve(NAME),
        SeedRangeResultJson.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(part)
            + "\n");
  }

  /** Reads a part; throws {@link ScenarioException} if it is damaged or of another version. */
  static ShardManifest read(Path file, String version) throws IOException {
    if (Files.size(file) > (long) MAX_MEBIBYTES << 20) {
      throw new ScenarioException(
          file + ": expected a shard result file of at most " + MAX_MEBIBYTES + " MiB");
    }
    try {
      JsonNode tree = SeedRangeResultJson.MAPPER.readTree(Files.readAllBytes(file));
      JsonNode written = tree.at("/plan/version");
      if (!written.isString()) {
        throw new ScenarioException(
            file + ": expected a shard result file (part.json) written by --shard");
      }
      if (!written.asString().equals(version)) {
        throw new ScenarioException(
            file
                + ": expected a shard result from Faultline "
                + version
                + ", got "
                + written.asString());
      }
      return SeedRangeResultJson.MAPPER.treeToValue(tree, ShardManifest.class);
    } catch (JacksonException e) {
      String reason =
          e.getCause() instanceof IllegalArgumentException invalid
              ? invalid.getMessage()
              : "it is truncated, or not the JSON that a shard writes";
      throw damaged(file, String.valueOf(reason));
    }
  }

  static ScenarioException damaged(Path file, String reason) {
    return new ScenarioException(file + ": the shard result file is corrupt: " + reason);
  }
}
