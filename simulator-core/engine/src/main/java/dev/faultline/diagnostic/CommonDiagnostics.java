package dev.faultline.diagnostic;

import dev.faultline.diagnostic.Diagnostic.Kind;

/** The types of diagnostic that any system can get. */
public final class CommonDiagnostics {
  public static final DiagnosticType SETTING_NO_EFFECT =
      new DiagnosticType(
          "settings/no-effect",
          Kind.NO_EFFECT,
          "A stated setting or flaw of the system has no effect without another setting, a fault or a kind of operation.");
  public static final DiagnosticType SETTING_NOT_SIMULATED =
      new DiagnosticType(
          "settings/not-simulated",
          Kind.NO_EFFECT,
          "A key of the real system is accepted, but not simulated.");
  public static final DiagnosticType SETTING_UNSUITABLE =
      new DiagnosticType(
          "settings/unsuitable",
          Kind.ASSUMPTION_EXCEEDED,
          "A setting does not work as intended with the other settings, the network, the load or the faults.");
  public static final DiagnosticType DEFAULT_UNSUITABLE =
      new DiagnosticType(
          "settings/unsuitable-default",
          Kind.ASSUMPTION_EXCEEDED,
          "A default does not suit the scenario.");
  public static final DiagnosticType OVERRIDE =
      new DiagnosticType(
          "settings/override", Kind.NO_EFFECT, "Something else replaces the value of a `--set`.");
  public static final DiagnosticType REPLACED =
      new DiagnosticType(
          "settings/replaced",
          Kind.NO_EFFECT,
          "A comparison replaced or dropped a part of a scenario, or a sweep has different services.");
  public static final DiagnosticType INPUT_READ =
      new DiagnosticType(
          "input/interpretation",
          Kind.EXPLANATION,
          "Says how a file of data or settings was read.");
  public static final DiagnosticType INPUT_IGNORED =
      new DiagnosticType(
          "input/ignored",
          Kind.NO_EFFECT,
          "A part of the scenario, or of a file that it names, is ignored or approximated.");
  public static final DiagnosticType NETWORK_NO_EFFECT =
      new DiagnosticType(
          "network/no-effect",
          Kind.NO_EFFECT,
          "A setting of the network has no effect on the messages of this system.");
  public static final DiagnosticType NETWORK_TOO_SLOW =
      new DiagnosticType(
          "network/too-slow",
          Kind.ASSUMPTION_EXCEEDED,
          "A round trip takes longer than one of the timeouts of the system.");
  public static final DiagnosticType NETWORK_IMPLAUSIBLE =
      new DiagnosticType(
          "network/implausible-latency",
          Kind.WEAK_EVIDENCE,
          "Two regions are closer than any real ones.");
  public static final DiagnosticType BEYOND_BUDGET =
      new DiagnosticType(
          "faults/beyond-budget",
          Kind.ASSUMPTION_EXCEEDED,
          "The faults can stop more servers than the system tolerates. See [when it is left out](diagnostics.md#what-is-left-out).");
  public static final DiagnosticType BROKEN_ASSUMPTION =
      new DiagnosticType(
          "faults/broken-assumption",
          Kind.ASSUMPTION_EXCEEDED,
          "The faults or clocks break an assumption on which safety relies, so an invariant may be violated.");
  public static final DiagnosticType NO_LEADER =
      new DiagnosticType(
          "faults/no-leader",
          Kind.NO_EFFECT,
          "A fault targets the leader of a system that has none.");
  public static final DiagnosticType OTHER_LEADER =
      new DiagnosticType(
          "faults/other-leader",
          Kind.WEAK_EVIDENCE,
          "Under another seed or setting, a recorded fault hits another role, because another node leads.");
  public static final DiagnosticType LEADER_CHURN =
      new DiagnosticType(
          "figures/leader-churn",
          Kind.EXPLANATION,
          "Leadership passed to another node five times or more while no fault began or ended.");
  public static final DiagnosticType RESTART_TIMING =
      new DiagnosticType(
          "faults/restart-timing",
          Kind.ASSUMPTION_EXCEEDED,
          "A graceful stop or a rolling restart does not get the time that it needs.");
  public static final DiagnosticType FAULT_NO_EFFECT =
      new DiagnosticType("faults/no-effect", Kind.NO_EFFECT, "A fault never acted.");
  public static final DiagnosticType COMMAND_FAILED =
      new DiagnosticType(
          "faults/failed-command", Kind.NO_EFFECT, "An admin command was refused or given up.");
  public static final DiagnosticType LOAD_NO_EFFECT =
      new DiagnosticType(
          "load/no-effect",
          Kind.NO_EFFECT,
          "A setting of the workload has no effect, or some of its arrival times have none.");
  public static final DiagnosticType LOAD_RESOLUTION =
      new DiagnosticType(
          "load/coarse-arrivals",
          Kind.WEAK_EVIDENCE,
          "The listed arrival times are so coarse that they form bursts.");
  public static final DiagnosticType LOAD_TIMEOUT =
      new DiagnosticType(
          "load/timeout",
          Kind.WEAK_EVIDENCE,
          "`workload.timeout`, rather than the system, decided how operations ended.");
  public static final DiagnosticType CLIENTS_BEHIND =
      new DiagnosticType(
          "load/clients-behind", Kind.WEAK_EVIDENCE, "The clients did not send the whole load.");
  public static final DiagnosticType CLOSED_LOOP =
      new DiagnosticType(
          "load/closed-loop",
          Kind.WEAK_EVIDENCE,
          "Closed-loop clients were blocked for much longer than the reported outages lasted.");
  public static final DiagnosticType SATURATED =
      new DiagnosticType(
          "load/saturated",
          Kind.ASSUMPTION_EXCEEDED,
          "The load is at or above the capacity of a server.");
  public static final DiagnosticType LONG_START_UP =
      new DiagnosticType(
          "load/long-start-up",
          Kind.WEAK_EVIDENCE,
          "The start-up, which is not measured, took more than a quarter of the run.");
  public static final DiagnosticType CHECK_NO_EFFECT =
      new DiagnosticType(
          "checks/no-effect",
          Kind.NO_EFFECT,
          "An entry of `checks` has nothing to judge, or a check cancels `history: summary`.");
  public static final DiagnosticType CHECK_UNLISTED =
      new DiagnosticType(
          "checks/unlisted",
          Kind.EXPLANATION,
          "A default check did not pass, and `checks` lists only others.");
  public static final DiagnosticType CHECK_SKIPPED =
      new DiagnosticType(
          "checks/skipped",
          Kind.WEAK_EVIDENCE,
          "`skipChecks` or `recovery: false` leaves checks out.");
  public static final DiagnosticType NOT_CHECKED =
      new DiagnosticType(
          "checks/not-checked",
          Kind.WEAK_EVIDENCE,
          "A default check that `checks` does not list could not finish on a run of this size.");
  public static final DiagnosticType GUARANTEES =
      new DiagnosticType(
          "checks/guarantees",
          Kind.ASSUMPTION_EXCEEDED,
          "The consistency models that are checked do not match those that the system guarantees.");
  public static final DiagnosticType WEAK_EVIDENCE =
      new DiagnosticType(
          "checks/weak-evidence",
          Kind.WEAK_EVIDENCE,
          "A check held, but on too few operations or on incomplete evidence.");
  public static final DiagnosticType WORST_CASE =
      new DiagnosticType(
          "checks/worst-case",
          Kind.EXPLANATION,
          "A gate held even with the worst assumption about what was not observed.");
  public static final DiagnosticType UNCHECKED =
      new DiagnosticType(
          "checks/uncovered-problem",
          Kind.UNCHECKED_PROBLEM,
          "Operations or data were lost, or something else went wrong that no gate covers.");
  public static final DiagnosticType NEVER_DRAWN =
      new DiagnosticType(
          "fuzz/never-drawn",
          Kind.NO_EFFECT,
          "The generated scenarios lack a fault or a value that the scenario states.");
  public static final DiagnosticType OWN_SEED_FAILS =
      new DiagnosticType(
          "fuzz/own-seed-fails",
          Kind.UNCHECKED_PROBLEM,
          "A campaign passed, but the scenario's own seed hangs. It is an error unless this id is ignored.");
  public static final DiagnosticType SWEEP_NO_GATE =
      new DiagnosticType(
          "sweep/no-gate",
          Kind.WEAK_EVIDENCE,
          "A sweep varies the load, and no check can tell an overload.");
  public static final DiagnosticType SWEEP_FEW_SEEDS =
      new DiagnosticType(
          "sweep/few-seeds",
          Kind.WEAK_EVIDENCE,
          "Some points violate an invariant, so others may have passed by chance.");
  public static final DiagnosticType OTHER_RUN =
      new DiagnosticType(
          "explore/other-run",
          Kind.WEAK_EVIDENCE,
          "A search starts within a run that differs from the one that was named.");
  public static final DiagnosticType COLLECTOR_FAILED =
      new DiagnosticType(
          "figures/failed-collector",
          Kind.WEAK_EVIDENCE,
          "A user's collector or provider threw, so its diagnostics are missing. It is an error if the scenario lists any.");
  public static final DiagnosticType NOTE =
      new DiagnosticType(
          "figures/note",
          Kind.EXPLANATION,
          "A note on the system's own figures that has no id of its own.");

  private CommonDiagnostics() {}
}
