package dev.faultline.cli;

import dev.faultline.campaign.shrink.Effort;
import dev.faultline.campaign.shrink.Minimal;
import dev.faultline.campaign.shrink.MinimalText;
import dev.faultline.campaign.shrink.Shrinker;
import dev.faultline.cli.record.WholeFile;
import dev.faultline.cli.terminal.LateBar;
import dev.faultline.cli.terminal.ShrinkSummary;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a failure small. */
@Command(
    name = "shrink",
    description = {
      "Writes the smallest scenario that breaks the same check.",
      "A minimal scenario that no longer gets as far as it did is looked for anew."
    },
    footer = {
      "",
      "Examples:",
      "  faultline shrink raft/flaw-r04-forgotten-vote",
      "  faultline shrink faultline-out/my-scenario/seed-7 --shrink-runs 100000"
    })
final class ShrinkCommand implements Callable<Integer> {
  private final Surroundings surroundings;

  @Mixin private ScenarioOptions options;

  @Mixin private PatienceOption patience;

  @Mixin private SmallnessOptions smallness;

  @Option(
      names = "--out",
      paramLabel = "FILE",
      description = {
        "the file to write (default: minimal.yaml, in the folder of the failure",
        "if it has one; <scenario>-minimal.yaml where another failure has that)"
      })
  private @Nullable Path out;

  ShrinkCommand(Surroundings surroundings) {
    this.surroundings = surroundings;
  }

  @Override
  public Integer call() throws IOException {
    Effort effort = smallness.effort();
    ScenarioSource source = new ScenarioSource(surroundings, options);
    tryOut(out != null ? out : MinimalPlace.usual(source));
    surroundings.interruption().listen();
    Optional<Minimal> found = shrink(source, effort);
    if (found.isEmpty()) {
      return nothingFound(source);
    }
    Minimal minimal = found.get();
    Path file = out != null ? out : MinimalPlace.of(source, minimal, surroundings.folder());
    String replay = command("replay", file);
    Optional<String> goOn =
        minimal.isCutShort() ? Optional.of(command("shrink", file)) : Optional.empty();
    WholeFile.write(
        surroundings.folder().resolve(file),
        MinimalText.of(minimal, source.protocols(), replay, goOn));
    boolean interrupted = minimal.isCutShort() && surroundings.interruption().happened();
    surroundings
        .out()
        .print(ShrinkSummary.of(minimal, file, replay, goOn, interrupted, surroundings.ink()));
    return interrupted ? ExitCode.UNDECIDED : ExitCode.AS_EXPECTED;
  }

  /** Hours of work are not to be lost for a place that cannot be written. */
  private void tryOut(Path file) throws IOException {
    try {
      WholeFile.tryOut(surroundings.folder().resolve(file));
    } catch (FileSystemException e) {
      throw FileTrouble.cannotWrite(file, e);
    }
  }

  private String command(String name, Path file) {
    return CommandText.of(
        surroundings.command(), options.classPath(), List.of(name, file.toString()));
  }

  private Optional<Minimal> shrink(ScenarioSource source, Effort effort) {
    Shrinker shrinker =
        new Shrinker(source.protocols(), surroundings.version().toString(), effort)
            .until(surroundings.interruption()::happened);
    Pieces pieces =
        new Pieces(surroundings.interruption(), 1, patience.duration(), Pieces.TO_FINISH);
    try (LateBar bar = surroundings.bar("shrinking")) {
      return pieces
          .one(vigil -> shrinker.watchedBy(vigil).shrink(source.scenario(), bar))
          .flatMap(minimal -> minimal);
    } catch (NeverReturned hang) {
      surroundings.complain(
          "faultline: " + options.scenario() + " stays as it is: a run that was tried never ended");
      throw hang;
    }
  }

  private int nothingFound(ScenarioSource source) {
    boolean interrupted = surroundings.interruption().happened();
    surroundings.complain(
        "faultline: "
            + options.scenario()
            + ": "
            + (interrupted ? "interrupted before anything smaller was found" : nothing(source)));
    return interrupted ? ExitCode.UNDECIDED : ExitCode.NOTHING_MATCHED;
  }

  private static String nothing(ScenarioSource source) {
    return source.scenario().found().isPresent()
        ? "breaks no check any more, under no other seed and at no other times that were tried"
        : "breaks no check, so there is nothing to make small";
  }
}
