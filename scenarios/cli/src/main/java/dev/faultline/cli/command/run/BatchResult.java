package dev.faultline.cli.command.run;

import dev.faultline.campaign.publish.JUnitXml;
import dev.faultline.output.support.ExitCode;

/**
 * What one scenario of a batch ended with.
 *
 * @param suite is named after the scenario's argument, and has a case for each seed that ran
 * @param warnings the number of warnings in its summary
 * @param out what {@code run} would have printed for it alone
 * @param err the same for standard error
 */
record BatchResult(JUnitXml.Suite suite, int code, int warnings, String out, String err) {
  boolean asExpected() {
    return code == ExitCode.AS_EXPECTED;
  }

  String argument() {
    return suite.name();
  }

  /** Returns the line with the verdict of its last seed. */
  String headline() {
    return suite.cases().getLast().message().lines().findFirst().orElse("");
  }
}
