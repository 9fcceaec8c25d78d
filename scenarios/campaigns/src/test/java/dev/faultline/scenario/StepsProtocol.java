package dev.faultline.scenario;

import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Protocol;
import dev.faultline.testkit.LockingTestProtocol;
import dev.faultline.values.About;
import dev.faultline.values.AsText;
import dev.faultline.values.NodeId;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A protocol whose settings are a list of records, with words and texts of its own. */
final class StepsProtocol implements Protocol<StepsProtocol.Config> {
  record Config(
      @About("What is done, in order.") List<Step> steps,
      @Spelled("default") @About("What a step takes that does not say.") Amount usual) {
    Config {
      steps = List.copyOf(steps);
      for (int i = 0; i < steps.size(); i++) {
        if (steps.get(i).pivot().orElse(false) && steps.get(i).undo().isPresent()) {
          throw new IllegalArgumentException("steps[" + i + "].undo: a pivot is not undone");
        }
        if (i > 0 && steps.get(i).undo().isEmpty() && steps.get(i).pivot().isEmpty()) {
          throw new IllegalArgumentException("steps[" + i + "].undo: expected what undoes it");
        }
      }
    }
  }

  record Step(
      @Spelled("do") @About("What is done.") String action,
      @About("What undoes it.") Optional<String> undo,
      @About("What it takes.") Optional<Amount> take,
      @About("How often it refuses.") Optional<Share> refuses,
      @About("How long it may take.") Optional<Duration> within,
      @About("What comes before.") Optional<List<String>> after,
      @About("Is there no way back?") Optional<Boolean> pivot) {
    Step {
      if (action.isBlank()) {
        throw new IllegalArgumentException("do is what is done, got nothing");
      }
    }

    static Step of(String action) {
      return new Step(
          action,
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty(),
          Optional.empty());
    }
  }

  @AsText(what = "an amount such as 1 item", pattern = "^[0-9]+ +.+$")
  record Amount(long count, String of) {
    static Amount parse(String text) {
      String[] parts = text.split(" +", 2);
      if (parts.length < 2 || !parts[0].matches("[0-9]{1,9}")) {
        throw new IllegalArgumentException("expected an amount such as 1 item, got '" + text + "'");
      }
      return new Amount(Long.parseLong(parts[0]), parts[1]);
    }

    @Override
    public String toString() {
      return count + " " + of;
    }
  }

  @Override
  public String name() {
    return "steps";
  }

  @Override
  public String about() {
    return "Steps, for tests.";
  }

  @Override
  public Config defaults() {
    return new Config(List.of(Step.of("begin")), new Amount(1, "item"));
  }

  @Override
  public List<String> services() {
    return List.of("register");
  }

  @Override
  public Deployment<?> deploy(Config config, List<NodeId> nodes, Optional<String> flaw) {
    if (config.steps().size() > nodes.size()) {
      throw new IllegalArgumentException(
          "steps["
              + nodes.size()
              + "]: no server is left for "
              + config.steps().getLast().action());
    }
    LockingTestProtocol locks = new LockingTestProtocol();
    return locks.deploy(locks.defaults(), nodes, flaw);
  }
}
