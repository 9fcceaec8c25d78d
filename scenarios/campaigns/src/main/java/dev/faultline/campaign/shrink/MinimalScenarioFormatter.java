package dev.faultline.campaign.shrink;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.ScenarioWriter;
import dev.faultline.values.NumberFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Formats the file of a minimal scenario: violation, commands, scenario and required steps. */
public final class MinimalScenarioFormatter {
  private static final int WIDTH = 118;

  /**
   * Beyond this many steps, connecting and polling would bury what happens to a partitioned log.
   */
  private static final int MAX_UNABRIDGED_STEPS = 30;

  /** Comments count towards the size limit of a file, and a long run has many steps. */
  private static final int MAX_STEP_CHARACTERS = 100_000;

  /** Line breaks, and what YAML forbids. A violation's message may quote any value. */
  private static final Pattern NOT_IN_COMMENT =
      Pattern.compile("[\\p{Cc}\\p{Cs}\\p{Zl}\\p{Zp}\\x{FFFE}\\x{FFFF}]");

  private final Protocols protocols;
  private final StringBuilder text = new StringBuilder();

  private MinimalScenarioFormatter(Protocols protocols) {
    this.protocols = protocols;
  }

  /** Returns the contents of the file, without a command to continue shrinking. */
  public static String of(ShrinkResult minimal, Protocols protocols, String command) {
    return of(minimal, protocols, command, Optional.empty());
  }

  /**
   * Returns the contents of the file.
   *
   * @param protocols must include the scenario's protocol
   * @param command the command that runs the file
   * @param goOn the command that continues shrinking, if the search was cut short
   */
  public static String of(
      ShrinkResult minimal, Protocols protocols, String command, Optional<String> goOn) {
    return of(minimal, protocols, command, goOn, List.of());
  }

  /** Returns the contents of the file, with remarks, as on its settings, below the violation. */
  public static String of(
      ShrinkResult minimal,
      Protocols protocols,
      String command,
      Optional<String> goOn,
      List<String> settings) {
    MinimalScenarioFormatter file = new MinimalScenarioFormatter(protocols);
    file.write(minimal, command, goOn, settings);
    return file.text.toString();
  }

  private void write(
      ShrinkResult minimal, String command, Optional<String> goOn, List<String> settings) {
    comment(minimal.violation().check() + " is broken: " + minimal.violation().headline(), 0);
    settings.forEach(line -> comment("  " + line, 4));
    unwrapped("Run it: " + command);
    if (!minimal.isCutShort() && !minimal.hasOnlyFewerFaults()) {
      comment("Nothing simpler that breaks the rule in the same way was found.", 0);
    }
    goOn.ifPresent(shrink -> unwrapped("Shrink further: " + shrink));
    text.append(new ScenarioWriter(protocols).printBriefly(minimal.scenario()));
    text.append('\n');
    if (minimal.hasOnlyFewerFaults()) {
      comment("The gate judges this system under this load, so only faults can be removed.", 0);
      if (minimal.scenario().recorded().isPresent()) {
        comment(
            "A file of this size is a recording. If a fault repeated, all faults name nodes, and the file may pass without a fix once another node leads.",
            0);
      }
    } else if (minimal.keepsLoad()) {
      comment(
          ShrinkRestrictionsPlugin.of(minimal.scenario(), protocols)
                  .filter(ShrinkRestrictionsPlugin::keepsLoad)
                  .isPresent()
              ? "Only the faults and the duration were shrunk; the system and its load stay."
              : "No short list of operations was found that fails, so the workload stays.",
          0);
    } else {
      steps(minimal);
    }
  }

  private void steps(ShrinkResult minimal) {
    List<Step> steps = minimal.steps();
    boolean isCoarse = ShrinkRestrictionsPlugin.isCoarse(minimal.scenario(), protocols);
    if (!isCoarse) {
      comment(
          "These steps are from a run that drops other messages. This file's run can differ; 'explain' describes it.",
          0);
    }
    String rest =
        minimal.isCutShort()
            ? ", and perhaps not all of them; the search was cut short:"
            : isCoarse ? ", apart from messages and timers:" : "; all other messages can be lost:";
    String count = NumberFormats.count(steps.size(), "step");
    comment("What has to happen, in " + count + rest, 0);
    boolean isAbridged =
        steps.size() > MAX_UNABRIDGED_STEPS
            && protocols.guarded(minimal.scenario().system().protocol()).pollsContinuously();
    if (isAbridged) {
      comment("Messages and timers that led to no fact are not listed.", 0);
    }
    int who = steps.stream().mapToInt(step -> step.who().length()).max().orElse(0);
    int limit = text.length() + MAX_STEP_CHARACTERS;
    for (int i = 0; i < steps.size(); i++) {
      if (text.length() > limit) {
        comment("The steps from " + (i + 1) + " on are not listed.", 0);
        break;
      }
      Step step = steps.get(i);
      if (isAbridged && step.isRoutine()) {
        continue;
      }
      String begin =
          String.format(
              Locale.ROOT, "%4d  %8.1f ms  %-" + who + "s  ", i + 1, step.time() / 1e6, step.who());
      String facts = String.join(", ", step.facts());
      comment(begin + step.what() + (facts.isEmpty() ? "" : ": " + facts), begin.length());
    }
    if (minimal.violation().check().equals(FailureToPreserve.LIVENESS)) {
      comment("From then on no operation completes in time, whichever messages arrive.", 0);
    } else if (minimal.violation().needsRecovery()) {
      comment("The violation appears once the faults are over and the system is quiescent.", 0);
    }
  }

  /** Appends a comment, wrapped with a hanging indent. */
  private void comment(String words, int indent) {
    lines(words, indent).forEach(this::unwrapped);
  }

  /** Appends a comment on one line, so that a command in it can be copied. */
  private void unwrapped(String words) {
    text.append("# ").append(NOT_IN_COMMENT.matcher(words).replaceAll(" ")).append('\n');
  }

  private static List<String> lines(String words, int indent) {
    List<String> lines = new ArrayList<>();
    String rest = words.replace('\n', ' ');
    while (rest.length() > WIDTH && rest.lastIndexOf(' ', WIDTH) > indent) {
      int space = rest.lastIndexOf(' ', WIDTH);
      lines.add(rest.substring(0, space));
      rest = " ".repeat(indent) + rest.substring(space + 1);
    }
    lines.add(rest);
    return lines;
  }
}
