package dev.faultline.program.system;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.diagnostic.DiagnosticCollector;
import dev.faultline.diagnostic.DiagnosticType;
import dev.faultline.program.wire.NoticeKind;
import dev.faultline.trace.Fact;
import dev.faultline.trace.SilentFact;
import dev.faultline.values.NodeId;
import java.util.EnumMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** Turns the notices of all processes into diagnostics, one for each kind. */
final class NoticeCollector implements DiagnosticCollector {
  static final DiagnosticType NOT_FOUND =
      new DiagnosticType(
          "program/not-found",
          Diagnostic.Kind.EXPLANATION,
          "The program looked for native code, another program or a module that the simulated machine lacks.");
  static final DiagnosticType SIMPLIFIED_API =
      new DiagnosticType(
          "program/simplified-api",
          Diagnostic.Kind.EXPLANATION,
          "The program used JFR events, a `ThreadMXBean` or a `WatchService`, which do less than on a real JVM.");
  static final DiagnosticType SIMULATOR_EXCEPTION =
      new DiagnosticType(
          "program/simulator-exception",
          Diagnostic.Kind.DIFFERENCE,
          "The program logged an exception that names a class of the simulator.");

  private static final int MAX_SUBJECTS = 4;

  record Noticed(NoticeKind kind, String subject) implements SilentFact {}

  private final Map<NoticeKind, Set<String>> subjects = new EnumMap<>(NoticeKind.class);
  private final Set<String> blamingNodes = new LinkedHashSet<>();

  @Override
  public List<Class<? extends Fact>> observes() {
    return List.of(Noticed.class);
  }

  @Override
  public void on(Fact fact, NodeId node, long time) {
    Noticed notice = (Noticed) fact;
    subjects.computeIfAbsent(notice.kind(), first -> new LinkedHashSet<>()).add(notice.subject());
    if (notice.kind() == NoticeKind.SIMULATOR_CLASS) {
      blamingNodes.add(node.name());
    }
  }

  @Override
  public List<Diagnostic> diagnose(long end) {
    return subjects.entrySet().stream()
        .map(each -> diagnostic(each.getKey(), each.getValue()))
        .toList();
  }

  private Diagnostic diagnostic(NoticeKind kind, Set<String> names) {
    String text = kind.description() + listed(names);
    Diagnostic found =
        switch (kind) {
          case NATIVE_LIBRARY, NATIVE_FUNCTION, CHILD_PROCESS, JDK_MODULE -> NOT_FOUND.of(text);
          case FLIGHT_RECORDER, THREAD_MONITORING, WATCH_SERVICE -> SIMPLIFIED_API.of(text);
          case SIMULATOR_CLASS ->
              SIMULATOR_EXCEPTION.of(
                  text
                      + " in the log of "
                      + String.join(", ", blamingNodes)
                      + "; a violation in this run is probably a defect of Faultline, not of the program");
        };
    return found.withSubject(kind.name().toLowerCase(Locale.ROOT).replace('_', '-'));
  }

  private static String listed(Set<String> subjects) {
    List<String> names = subjects.stream().filter(name -> !name.isEmpty()).toList();
    int more = names.size() - MAX_SUBJECTS;
    return names.isEmpty()
        ? ""
        : " ("
            + String.join(", ", names.subList(0, Math.min(names.size(), MAX_SUBJECTS)))
            + (more > 0 ? " and " + more + " more)" : ")");
  }
}
