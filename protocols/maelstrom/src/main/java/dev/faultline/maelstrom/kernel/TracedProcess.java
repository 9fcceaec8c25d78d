package dev.faultline.maelstrom.kernel;

import dev.faultline.maelstrom.linux.DescriptorTable;
import dev.faultline.maelstrom.linux.Libc;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A process of a node: its program, or a child that a wrapper script has started. */
public final class TracedProcess {
  private final int realId;
  private final int id;
  private final int parentId;
  private final DescriptorTable descriptors;
  private final Map<TimerId, IntervalTimer> timers = new LinkedHashMap<>();

  final List<TracedThread> threads = new ArrayList<>();
  final Map<Long, SpinBreakpoint> breakpoints = new HashMap<>();

  private boolean hasExecuted;

  /** The kinds of timers, each of which has its own numbers. */
  public enum TimerKind {
    ALARM,
    POSIX,
    DESCRIPTOR
  }

  public record TimerId(TimerKind kind, int number) {}

  TracedProcess(Libc libc, int realId, int id, int parentId) {
    this.realId = realId;
    this.id = id;
    this.parentId = parentId;
    this.descriptors = new DescriptorTable(libc, realId);
  }

  /** Returns its id on this machine. */
  public int realId() {
    return realId;
  }

  /** Returns the id that the program sees. */
  public int id() {
    return id;
  }

  public int parentId() {
    return parentId;
  }

  public DescriptorTable descriptors() {
    return descriptors;
  }

  public Map<TimerId, IntervalTimer> timers() {
    return timers;
  }

  public boolean hasSpinLoops() {
    return !breakpoints.isEmpty();
  }

  public int threadCount() {
    return threads.size();
  }

  public boolean hasEnded() {
    return threads.isEmpty();
  }

  /** Returns whether it has called {@code execve} since it was forked. */
  public boolean hasExecuted() {
    return hasExecuted;
  }

  void executed() {
    hasExecuted = true;
    breakpoints.clear();
  }
}
