package dev.faultline.output.support;

import dev.faultline.output.terminal.NextSteps;
import dev.faultline.output.terminal.SummaryLayout;
import dev.faultline.output.terminal.Verbosity;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Prints a command's result in two parts, so that the answer is out before any file is written. */
public final class ResultPrinter {
  private final CliEnvironment environment;
  private final Verbosity verbosity;
  private final NextSteps next;
  private @Nullable SummaryLayout layout;

  public ResultPrinter(CliEnvironment environment, Verbosity verbosity) {
    this.environment = environment;
    this.verbosity = verbosity;
    this.next = new NextSteps(environment.ink());
  }

  /** Prints the answer and its evidence, in the form that was asked for. */
  public ResultPrinter summary(Supplier<SummaryLayout> concise, Supplier<String> verbose) {
    if (verbosity == Verbosity.VERBOSE) {
      environment.print(verbose.get());
    } else {
      layout = concise.get();
      environment.print(verbosity == Verbosity.QUIET ? layout.format(verbosity) : layout.head());
    }
    return this;
  }

  /** Returns the steps that {@link #finish} prints. */
  public NextSteps next() {
    return next;
  }

  /** Prints the next steps. */
  public void finish() {
    if (verbosity == Verbosity.VERBOSE) {
      environment.print(next.verbose().toString());
    } else if (verbosity == Verbosity.NORMAL && layout != null) {
      environment.print(next.addTo(layout).tail());
    }
  }
}
