package dev.faultline.campaign.fuzz;

import dev.faultline.campaign.SampledRun;
import dev.faultline.campaign.run.SeedRunner;
import dev.faultline.execution.CompletedRun;
import dev.faultline.execution.Execution;
import dev.faultline.execution.Progress;
import dev.faultline.execution.ProgressAggregator;
import dev.faultline.execution.SecondJvmCheck;
import dev.faultline.execution.Verification;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.Scenario;
import dev.faultline.scenario.file.ScenarioWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Checks determinism by repeating a sample of a campaign's runs in this JVM and in a second one,
 * and comparing their fingerprints. It also compares each run on its own with the same run in the
 * campaign, where other seeds ran before it and concurrently.
 */
public final class CampaignDeterminismChecker {
  private final Protocols protocols;
  private final List<String> fingerprintArguments;
  private final List<String> twinArguments;
  private final Function<CompletedRun, String> resultText;

  /**
   * Creates a determinism check that starts a second JVM with the given command-line arguments.
   *
   * @param fingerprintArguments make the second JVM print the fingerprint of each scenario file
   *     that follows them; see {@link SecondJvmCheck#start}
   * @param twinArguments make the second JVM repeat the scenario file that follows them; see {@link
   *     Verification}
   * @param resultText formats the result of a run as the second JVM prints it
   */
  public CampaignDeterminismChecker(
      Protocols protocols,
      List<String> fingerprintArguments,
      List<String> twinArguments,
      Function<CompletedRun, String> resultText) {
    this.protocols = protocols;
    this.fingerprintArguments = List.copyOf(fingerprintArguments);
    this.twinArguments = List.copyOf(twinArguments);
    this.resultText = resultText;
  }

  /**
   * Starts repeating the sample in the second JVM, so that this JVM can do other work meanwhile.
   *
   * @param sample in the order in which it is run here
   */
  Pending start(List<SampledRun> sample) {
    return new Pending(sample);
  }

  /** A check whose second JVM has been started. */
  final class Pending implements AutoCloseable {
    private final List<SampledRun> sample;
    private final List<String> files = new ArrayList<>();
    private @Nullable Path folder;
    private @Nullable SecondJvmCheck canary;
    private @Nullable Exception startFailure;

    private Pending(List<SampledRun> sample) {
      this.sample = sample;
      try {
        folder = Files.createTempDirectory("faultline-canary-");
        for (SampledRun run : sample) {
          Path file = folder.resolve(files.size() + ".yaml");
          files.add(file.toString());
          Files.writeString(
              file, new ScenarioWriter(protocols).print(run.scenario(), Optional.empty()));
        }
        canary = SecondJvmCheck.start(fingerprintArguments, files, protocols.secrets());
      } catch (IOException | RuntimeException e) {
        // Reported by finish, after the campaign has stored its failures.
        startFailure = e;
      }
    }

    List<Long> seeds() {
      return sample.stream().map(run -> run.scenario().seed()).toList();
    }

    /**
     * Repeats the sample in this JVM and compares the fingerprints.
     *
     * @return the first difference, if any
     * @throws IOException when there is no second JVM, or files cannot be written
     */
    Optional<NondeterministicSeed> finish(Progress progress) throws IOException {
      if (canary == null) {
        throw startFailure instanceof IOException io ? io : new IOException(startFailure);
      }
      ProgressAggregator shares = new ProgressAggregator(progress, 3);
      List<String> here = new ArrayList<>();
      for (SampledRun run : sample) {
        here.add(SecondJvmCheck.fingerprint(execution(run.scenario())));
        shares.of(0).at((double) here.size() / sample.size());
      }
      // This JVM is warm, and would otherwise only wait for the other.
      OptionalInt differentAlone = firstDifferentAlone(sample, shares.of(1));
      List<String> there = canary.fingerprints(shares.of(2));
      for (int i = 0; i < sample.size(); i++) {
        if (!here.get(i).equals(there.get(i))) {
          String message = "ran differently in a second JVM";
          return Optional.of(report(sample.get(i).scenario(), message, Path.of(files.get(i))));
        }
      }
      if (differentAlone.isEmpty()) {
        return Optional.empty();
      }
      int i = differentAlone.getAsInt();
      String message = "ran differently in the campaign and alone";
      return Optional.of(report(sample.get(i).scenario(), message, Path.of(files.get(i))));
    }

    /** Stops the second JVM and deletes its files. */
    @Override
    public void close() throws IOException {
      try {
        if (canary != null) {
          canary.close();
        }
      } finally {
        for (String file : files) {
          Files.deleteIfExists(Path.of(file));
        }
        if (folder != null) {
          Files.delete(folder);
        }
      }
    }
  }

  /** Returns the index of the first run that does not repeat its fingerprint in the campaign. */
  private OptionalInt firstDifferentAlone(List<SampledRun> sample, Progress progress) {
    SeedRunner alone = new SeedRunner(protocols);
    for (int i = 0; i < sample.size(); i++) {
      progress.at((double) i / sample.size());
      SampledRun run = sample.get(i);
      if (alone.run(run.scenario()).result().fingerprint() != run.fingerprint()) {
        return OptionalInt.of(i);
      }
    }
    return OptionalInt.empty();
  }

  private Execution execution(Scenario scenario) {
    return new Execution(scenario, protocols, false);
  }

  private NondeterministicSeed report(Scenario scenario, String what, Path file)
      throws IOException {
    List<String> twin = new ArrayList<>(twinArguments);
    twin.add(file.toString());
    Verification.Finding difference =
        new Verification(execution(scenario), twin, resultText).verify(Progress.NONE);
    return new NondeterministicSeed(scenario, "seed " + scenario.seed() + " " + what, difference);
  }
}
