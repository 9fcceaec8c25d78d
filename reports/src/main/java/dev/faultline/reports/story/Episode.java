package dev.faultline.reports.story;

import dev.faultline.fault.FaultSpan;
import dev.faultline.history.Operation;
import dev.faultline.trace.TraceEntry.Reported;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The events, faults and subjects of one story of a run, while they are being selected. */
final class Episode {
  final NavigableSet<Long> events = new TreeSet<>();

  /** Those of the events that are only mentioned, without their messages. */
  final Set<Long> context = new HashSet<>();

  /** Those of the events that have a step even if they have no visible effect. */
  final Set<Long> required = new HashSet<>();

  /** Whether an operation's own value identifies its facts and messages, as in a replicated log. */
  boolean followsValue;

  /** Whether a chain of repeated causes was too long to follow to its start. */
  boolean hasMoreRepetitions;

  final Set<Object> subjects = new LinkedHashSet<>();

  /** The facts that the story must state. */
  final Set<Reported> keyFacts = new LinkedHashSet<>();

  final List<Operation> operations = new ArrayList<>();

  /** The fault that the story is about. */
  @Nullable FaultSpan fault;
}
