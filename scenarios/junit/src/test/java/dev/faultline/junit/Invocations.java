package dev.faultline.junit;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.reporting.ReportEntry;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** Runs a test class as JUnit does, and keeps what its report shows. */
final class Invocations implements TestExecutionListener {
  private final List<Invocation> invocations = new ArrayList<>();
  private final List<String> reportEntries = new ArrayList<>();

  /**
   * One line of a report.
   *
   * @param failure the message, when it failed
   */
  record Invocation(String name, Optional<String> failure) {}

  /** Runs a test class of {@link Fixture} in a process of its own. */
  public static void main(String[] arguments) throws ClassNotFoundException {
    of(Class.forName(arguments[0]));
  }

  static List<Invocation> of(Class<?> tests) {
    return of(DiscoverySelectors.selectClass(tests));
  }

  static List<Invocation> of(DiscoverySelector tests) {
    return run(tests).invocations;
  }

  /** Returns the values of the report entries that the tests publish. */
  static List<String> reportEntries(Class<?> tests) {
    return run(DiscoverySelectors.selectClass(tests)).reportEntries;
  }

  private static Invocations run(DiscoverySelector tests) {
    Invocations listener = new Invocations();
    LauncherFactory.create()
        .execute(LauncherDiscoveryRequestBuilder.request().selectors(tests).build(), listener);
    return listener;
  }

  @Override
  public void reportingEntryPublished(TestIdentifier test, ReportEntry entry) {
    reportEntries.addAll(entry.getKeyValuePairs().values());
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    if (test.isTest() || result.getThrowable().isPresent()) {
      invocations.add(
          new Invocation(test.getDisplayName(), result.getThrowable().map(Throwable::getMessage)));
    }
  }
}
