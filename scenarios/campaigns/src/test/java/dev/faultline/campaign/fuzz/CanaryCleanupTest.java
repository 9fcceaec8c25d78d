package dev.faultline.campaign.fuzz;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.faultline.campaign.CampaignResult;
import dev.faultline.campaign.CampaignSettings;
import dev.faultline.campaign.Hang;
import dev.faultline.campaign.Seeds;
import dev.faultline.campaign.search.Search;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioLoader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A campaign that ends between starting its canary and comparing with it leaves nothing behind. */
@Tag("system")
@Isolated("looks at the child processes of this JVM")
class CanaryCleanupTest {
  private static final Protocols PROTOCOLS = Protocols.installed();

  /** Distinguishes this test's files from those of other JVMs. */
  private static final String NAME = "cleanup-" + ProcessHandle.current().pid() + "-test";

  private final List<ProcessHandle> earlierChildren = ProcessHandle.current().children().toList();
  private final List<Path> folders = new ArrayList<>();
  private volatile boolean cancelled;

  @Test
  void nothingIsLeftAfterAnInterruption() {
    run(() -> cancelled = true);

    assertNothingIsLeft();
  }

  @Test
  void nothingIsLeftAfterAnException() {
    assertThatIllegalStateException()
        .isThrownBy(() ->
            run(() -> {
              throw new IllegalStateException("cannot store the failures");
            }));

    assertNothingIsLeft();
  }

  private void assertNothingIsLeft() {
    assertThat(ProcessHandle.current().children()).isSubsetOf(earlierChildren);
    assertThat(folders).isNotEmpty().allSatisfy(folder -> assertThat(folder).doesNotExist());
  }

  private void run(Runnable afterShrinking) {
    String text = "name: " + NAME + "\nsystem: { protocol: raft }\nfuzz: { duration: 1s }";
    FuzzCampaign.run(
        new FuzzPlan(
            new ScenarioLoader(PROTOCOLS).parse(text, NAME, List.of()),
            PROTOCOLS,
            CampaignSettings.of(new Seeds(2, 2)),
            Search.RANDOM,
            false,
            FuzzPlan.DEFAULT_MAX_UNDECIDED,
            List.of(),
            Optional.empty(),
            Optional.of(
                new CampaignDeterminismChecker(
                    PROTOCOLS, List.of("no-such-command"), List.of(), run -> ""))),
        new FuzzListener() {
          @Override
          public void failuresReady(
              CampaignResult search, List<FuzzFailure> failures, List<Hang> hangs) {
            findFolders();
            afterShrinking.run();
          }

          @Override
          public boolean isCancelled() {
            return cancelled;
          }
        });
  }

  private void findFolders() {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    try (DirectoryStream<Path> all = Files.newDirectoryStream(temporary, "faultline-canary-*")) {
      for (Path folder : all) {
        if (isOwn(folder)) {
          folders.add(folder);
        }
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static boolean isOwn(Path folder) {
    try {
      return Files.readString(folder.resolve("0.yaml")).contains(NAME);
    } catch (IOException e) {
      return false; // Another JVM's folder may be unreadable, or already deleted.
    }
  }
}
