package dev.faultline.architecture;

import com.tngtech.archunit.core.domain.Dependency;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import java.util.List;
import java.util.Optional;

/**
 * The order of packages: each may import its own rank and the ranks before it. Packages are named
 * by their first part below a root, so {@code protocols} covers {@code protocols.raft}.
 */
record ImportOrder(String root, List<Rank> ranks) {

  /** Packages that stand side by side, and what they may import from outside the project. */
  record Rank(List<String> packages, List<String> libraries) {}

  private static final List<String> CORE_LIBRARIES =
      List.of("java.", "org.apiguardian.", "org.jspecify.", "org.HdrHistogram.");
  private static final List<String> PROTOCOL_LIBRARIES =
      List.of("java.", "org.apiguardian.", "org.jspecify.");
  private static final List<String> REPORT_LIBRARIES =
      List.of(
          "java.",
          "javax.",
          "org.w3c.dom.",
          "org.apiguardian.",
          "org.jspecify.",
          "org.HdrHistogram.",
          "org.jfree.",
          "org.apache.batik.",
          "tools.jackson.");
  private static final List<String> ANY_LIBRARY = List.of("");

  /**
   * Returns Faultline's order. Maven enforces the directions between modules, such as those between
   * protocol families; this order adds the directions within a module, and the allowed libraries.
   */
  static ImportOrder ofFaultline() {
    return new ImportOrder(
        "dev.faultline",
        List.of(
            tools("standin"),
            core("values", "random"),
            core("trace"),
            core("stateview"),
            core("diagnostic"),
            core("engine"),
            core("clock", "disk", "network", "work"),
            core("flow", "figures"),
            core("node"),
            core("hosting", "order", "fault", "history", "check"),
            core("graph", "recording"),
            core("isolation", "consistency"),
            core("service"),
            core("servicelevel"),
            core("workload", "metrics"),
            core("schedule"),
            core("simulation"),
            new Rank(List.of("protocols"), PROTOCOL_LIBRARIES),
            new Rank(List.of("reports"), REPORT_LIBRARIES),
            tools("histories"),
            tools("program", "maelstrom"),
            tools("outside"),
            tools("scenario"),
            tools("execution"),
            tools("comparison", "campaign", "sweep", "explore"),
            tools("bisect"),
            tools("output"),
            tools("debugger"),
            tools("cli"),
            tools("family"),
            tools("junit")));
  }

  /** Returns the order within the module {@code programs}. Its bridge becomes a part of the JDK. */
  static ImportOrder ofPrograms() {
    return new ImportOrder(
        "dev.faultline.program",
        List.of(
            new Rank(List.of("bridge"), PROTOCOL_LIBRARIES),
            tools("wire"),
            tools("kernel", "storage"),
            tools("rewrite"),
            tools("fs", "io", "net", "loader"),
            tools("runtime", "lockstep"),
            tools("server"),
            tools("postgres", "redis"),
            tools("worker"),
            tools("launcher", "config"),
            tools("system"),
            tools("main")));
  }

  /** Returns the order within the module {@code maelstrom}. */
  static ImportOrder ofMaelstrom() {
    return new ImportOrder(
        "dev.faultline.maelstrom",
        List.of(
            tools("process"),
            tools("linux"),
            tools("kernel"),
            tools("syscall"),
            tools("supervisor"),
            tools("message"),
            tools("services", "workload"),
            tools("system")));
  }

  private static Rank core(String... packages) {
    return new Rank(List.of(packages), CORE_LIBRARIES);
  }

  private static Rank tools(String... packages) {
    return new Rank(List.of(packages), ANY_LIBRARY);
  }

  /** Returns whether the package of a class has a rank. */
  boolean knows(JavaClass type) {
    return partOf(type).isPresent() && rankOf(partOf(type).get()) >= 0;
  }

  /** Imports run one way. */
  ArchCondition<JavaClass> respected() {
    return new ArchCondition<>("import only packages of their own rank and before") {
      @Override
      public void check(JavaClass type, ConditionEvents events) {
        int rank = partOf(type).map(ImportOrder.this::rankOf).orElse(-1);
        for (Dependency dependency : type.getDirectDependenciesFromSelf()) {
          JavaClass target = dependency.getTargetClass().getBaseComponentType();
          if (rank >= 0 && !target.isPrimitive() && !mayImport(rank, target)) {
            events.add(SimpleConditionEvent.violated(dependency, dependency.getDescription()));
          }
        }
      }
    };
  }

  private boolean mayImport(int rank, JavaClass target) {
    Optional<String> part = partOf(target);
    if (part.isPresent()) {
      int other = rankOf(part.get());
      return other >= 0 && other <= rank;
    }
    return ranks.get(rank).libraries().stream().anyMatch(target.getName()::startsWith);
  }

  private Optional<String> partOf(JavaClass type) {
    String prefix = root + ".";
    if (!type.getPackageName().startsWith(prefix)) {
      return Optional.empty();
    }
    String rest = type.getPackageName().substring(prefix.length());
    int dot = rest.indexOf('.');
    return Optional.of(dot < 0 ? rest : rest.substring(0, dot));
  }

  private int rankOf(String part) {
    for (int i = 0; i < ranks.size(); i++) {
      if (ranks.get(i).packages().contains(part)) {
        return i;
      }
    }
    return -1;
  }
}
