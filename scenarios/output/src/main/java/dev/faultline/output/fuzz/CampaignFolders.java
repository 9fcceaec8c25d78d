package dev.faultline.output.fuzz;

import dev.faultline.output.record.AtomicDirectoryWriter;
import dev.faultline.output.record.OutputFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The output folders of several campaigns, all locked before any campaign starts. */
public final class CampaignFolders implements AutoCloseable {
  private final Map<String, CampaignFolder> folders = new TreeMap<>();

  private Optional<Path> temporaryRoot = Optional.empty();

  private interface Opener {
    CampaignFolder open(String scenario) throws IOException;
  }

  private CampaignFolders() {}

  /** Opens and locks the folder of each scenario, and never that of another with the same name. */
  public static CampaignFolders open(
      Path out, Map<String, CampaignSource> sourcesByName, OutputFiles files) throws IOException {
    return open(
        sourcesByName.keySet(),
        scenario ->
            CampaignFolder.open(
                out, scenario, Objects.requireNonNull(sourcesByName.get(scenario)), files));
  }

  private static CampaignFolders open(Collection<String> scenarios, Opener opener)
      throws IOException {
    CampaignFolders taken = new CampaignFolders();
    try {
      for (String scenario : scenarios) {
        taken.folders.put(scenario, opener.open(scenario));
      }
      return taken;
    } catch (IOException e) {
      taken.close();
      throw e;
    }
  }

  /** Creates folders that {@link #close} deletes. A failure is verified by running its files. */
  public static CampaignFolders temporary(Collection<String> scenarios, OutputFiles files)
      throws IOException {
    Path root = Files.createTempDirectory("faultline-fuzz-");
    CampaignFolders taken = open(scenarios, scenario -> CampaignFolder.open(root, scenario, files));
    taken.temporaryRoot = Optional.of(root);
    return taken;
  }

  public CampaignFolder of(String scenario) {
    CampaignFolder folder = folders.get(scenario);
    if (folder == null) {
      throw new IllegalArgumentException("no output folder was reserved for " + scenario);
    }
    return folder;
  }

  @Override
  public void close() throws IOException {
    for (CampaignFolder folder : folders.values()) {
      folder.close();
    }
    if (temporaryRoot.isPresent()) {
      AtomicDirectoryWriter.delete(temporaryRoot.get());
    }
  }
}
