package dev.faultline.program.kernel;

import dev.faultline.node.Correction;
import dev.faultline.values.Semantics;

/** The corrections of the environment of programs. */
public enum ProgramCorrection implements Correction {
  SIMULATOR_FAILURES_ARE_UNSUPPORTED(
      Semantics.V6,
      "A failure that the simulator causes, as by lacking native code or a JDK module, is `program/unsupported`."),
  INTERFACES_SUPPORT_MULTICAST(
      Semantics.V6,
      "Network interfaces other than the loopback report that they support multicast."),
  NODES_HAVE_A_HOSTS_FILE(Semantics.V6, "Each node has an `/etc/hosts`."),
  ANTITHESIS_SDK_IS_SIMULATED(
      Semantics.V6,
      "The assertions of Antithesis's SDK are checked, and its random numbers come from the seed."),
  JMX_HAS_PLATFORM_BEANS(
      Semantics.V6,
      "JMX has the platform's beans for class loading, memory, the operating system, the runtime and threads, and lists the program's threads."),
  PAUSE_EXTENDS_DISK_ERROR_GRACE(
      Semantics.V6,
      "A pause does not count towards the time within which a process may exit after a disk error."),
  OVERSIZED_ALLOCATIONS_FAIL(
      Semantics.V6,
      "An array that exceeds the simulated heap, or a direct buffer that exceeds the direct memory, throws `OutOfMemoryError`."),
  JDK_PACKAGES_ARE_OPEN(
      Semantics.V6, "All packages of the JDK are open to reflection, as with `--add-opens`."),
  FLIGHT_RECORDER_CLASSES_EXIST(Semantics.V6, "`Class.forName` finds the classes of `jdk.jfr`."),
  NEW_OBJECT_HAS_CLASS_OBJECT(
      Semantics.V6,
      "`new Object()` creates an instance of `Object` itself, not of a subclass that belongs to the simulator."),
  REFLECTION_SHOWS_ORIGINAL_MODIFIERS(
      Semantics.V6,
      "Reflection shows a class's modifiers and static initializer as they were compiled, so its default `serialVersionUID` is the real one."),
  BOOTSTRAP_METHODS_ARE_SIMULATED(
      Semantics.V6,
      "A program's own bootstrap methods for `invokedynamic`, and the classes that they initialize, see the simulated machine instead of the real one."),
  STACK_TRACES_HIDE_THE_SIMULATOR(
      Semantics.V6, "Stack traces and stack walks omit the simulator's frames."),
  FAILURE_AFTER_REFUSAL_IS_UNDECIDED(
      Semantics.V8,
      "A run that fails after a stand-in has refused a request is undecided, and it ends early if the refusals go on after the faults."),
  EXIT_WITHOUT_DEPENDENCY_IS_RESTARTED(
      Semantics.V8,
      "Even without `restartAfter`, a server that exits during an outage of a role in its `dependsOn` is restarted."),
  BYTE_BUDDY_NAMES_REPEAT(Semantics.V8, "Byte Buddy draws the same names in every process."),
  BYTE_BUDDY_KEEPS_PREEMPTION(
      Semantics.V8, "Loading Byte Buddy does not stop the preemption of monitors' owners.");

  private final Semantics since;
  private final String description;

  ProgramCorrection(Semantics since, String description) {
    this.since = since;
    this.description = description;
  }

  @Override
  public Semantics since() {
    return since;
  }

  @Override
  public String description() {
    return description;
  }
}
